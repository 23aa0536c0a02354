import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { lessonFiles, lessonsOfExercises } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import {
  corePartMinutes,
  minutesPerHalfDay,
  readCourseHours,
} from '../../src/plugins/course-time-estimates.ts';
import { lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import {
  coreExercises,
  coreLessons,
  coreParts,
  coreSubjects,
} from '../../src/features/course/core-module.ts';

it('the core module follows the order of the course', () => {
  const all = lessonFiles(repoRoot).map((file) => lessonPath(file).slice(1, -1));
  expect(all.filter((name) => coreLessons.includes(name))).toEqual(coreLessons);
});

it('lists each exercise under the lesson that contains it', () => {
  const lessons = lessonsOfExercises(repoRoot);
  for (const { id: lesson, exercises } of coreParts.flatMap((part) => part.lessons))
    for (const id of exercises) expect(lessonPath(lessons.get(id) ?? ''), id).toBe(`/${lesson}/`);
});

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

it('has parts of about half a day', () => {
  for (const minutes of corePartMinutes()) {
    expect(minutes).toBeGreaterThan(0.6 * minutesPerHalfDay);
    expect(minutes).toBeLessThan(1.25 * minutesPerHalfDay);
  }
});

it.each(['README.md', 'docs/core-module/index.mdx'])(
  '%s states the computed duration, and no other',
  (file) => {
    const durations = readText(`${repoRoot}/${file}`).match(
      /\b(half a|(one|two|three|four|five|\d+)( and a half)?)[ -]days?\b/gi,
    );
    expect([...new Set(durations)]).toEqual([readCourseHours().core]);
  },
);

it('has a page that links to every section', () => {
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
