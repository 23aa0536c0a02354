import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { corePartMinutes } from '../../src/plugins/navigation/course-time-estimates.ts';
import { coreExercises, coreLessons, coreSubjects } from '../../src/features/course/core-module.ts';
import { isRenamed, isStockCourse } from './house-style.ts';

it.each([
  'Deterministic state machines',
  'Majority voting',
  'The sequencer',
  'External queues',
  'Leader election',
  'Log replication',
  'Aeron Cluster',
  'Event notification',
  'Event sourcing',
  'Command sourcing',
  'CQRS',
])('has an exercise on the subject “%s”', (subject) => {
  expect(coreSubjects.find(({ title }) => title === subject)?.exercises.length).toBeGreaterThan(0);
});

it.runIf(isStockCourse)('has parts of about half a day', () => {
  const minutesPerHalfDay = 4 * 60;
  for (const minutes of corePartMinutes()) {
    expect(minutes).toBeGreaterThan(0.6 * minutesPerHalfDay);
    expect(minutes).toBeLessThan(1.3 * minutesPerHalfDay);
  }
});

// The wallet's is longer, because it compares two designs.
it.runIf(isStockCourse).each(coreExercises.filter((id) => id !== 'events/wallet-service'))(
  'has a debrief of three to five sentences for %s',
  (id) => {
    const sentences = readText(`${repoRoot}/test/exercises/${id}/debrief.md`).match(/[.?]\s/g);
    expect([3, 4, 5]).toContain(sentences?.length);
  },
);

it.skipIf(isRenamed)('has a page that links to every section', () => {
  const page = readText(`${repoRoot}/docs/core-module/index.mdx`);
  const linked = [...page.matchAll(/<CoreLessons section="([^"]+)"/g)].map(([, section]) => section);
  expect(linked).toEqual([...new Set(coreLessons.map((lesson) => lesson.split('/')[0]))]);
});

it("shows what the home page's example prints", () => {
  const file = `${repoRoot}/docs/core-module/home.ts`;
  expect(execFileSync(process.execPath, ['--import', 'tsx', file], { cwd: repoRoot, encoding: 'utf8' })).toBe(
    readText(`${file}.out`),
  );
});

it('is all that --core grades', () => {
  const command = ['--import', 'tsx', 'scripts/grade.ts', '--core', '--json'];
  const report = execFileSync(process.execPath, command, { cwd: repoRoot, encoding: 'utf8' });
  const graded = [...report.matchAll(/"exercise": ?"([^"]+)"/g)].map(([, id]) => id);
  expect([...new Set(graded)].toSorted()).toEqual(coreExercises.toSorted());
});
