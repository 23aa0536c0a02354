import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readHints, readStub } from '../../src/catalogue/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { solutionPathInEditor } from '../../src/grading/verdict/solution-paths.ts';
import { formatScoreboard } from '../../src/grading/cli/format-scoreboard.ts';
import { verdictFromTests, markSolved, type Verdict } from '../../src/grading/verdict/verdict.ts';
import { hashOfText } from '../../src/features/progress/stored-verdict.ts';
import { createVersionedStore } from '../../src/features/progress/versioned-store.ts';
import { createProgressStore } from '../../src/features/progress/progress-store.ts';
import { memoryStorage } from '../../src/features/progress/storage.ts';
import { loadRevealedHints } from '../../src/features/cli/revealed-hints.ts';
import { importProgressToDisk, recordVerdicts } from '../../src/features/cli/disk-progress.ts';

const course = `${repoRoot}/test/course/fixture`;
const id = 'fixture/withdraw';
/** The test that a release added to the suite. */
const requirement = 'rejects an overdraft';

describe('a solution from before its suite got stricter', () => {
  const text = 'export const withdraw = (balance: number, amount: number): number => balance - amount;\n';
  const files = { [solutionPathInEditor(id)]: text };
  const passed = verdictFromTests(id, [{ name: 'an earlier test', state: 'passed' }]);
  const olderFile = (judgedBy: object) =>
    JSON.stringify({
      format: 'lockstep-progress',
      version: 1,
      exportedAt: 2_000,
      exercises: {
        [id]: {
          versions: [{ label: 'solved', files, at: 1_000 }],
          graded: { verdict: passed, at: 1_000, ...judgedBy },
        },
      },
      examples: {},
      predictions: {},
    });
  const olderFiles = [
    { from: 'the page', file: olderFile({ suite: 'earlier', text: hashOfText(text) }) },
    { from: 'the command line', file: olderFile({}) },
  ];

  let verdict: Verdict;
  beforeAll(async () => {
    verdict = (await gradeSubmissions([{ exercise: id, text }], course, { reuse: true }))[0]!.verdict;
  });

  let disk: string;
  beforeEach(() => {
    disk = mkdtempSync(`${tmpdir()}/lockstep-stricter-`);
    cpSync(`${course}/test/exercises/${id}`, `${disk}/test/exercises/${id}`, { recursive: true });
    writeAnswer(readStub(id, disk));
  });
  afterEach(() => rmSync(disk, { recursive: true, force: true }));

  function writeAnswer(answer: string) {
    mkdirSync(dirname(`${disk}/exercises/${id}.ts`), { recursive: true });
    writeFileSync(`${disk}/exercises/${id}.ts`, answer);
  }
  const npmTest = (result = verdict) => recordVerdicts(disk, [result]).solved.get(id)?.solvedBefore;

  function openPage() {
    const progress = createProgressStore(createVersionedStore(memoryStorage()));
    /** Stores a check as `useSolutionCheck` does. */
    const check = () => {
      progress.saveVerdict(id, verdict, { suite: 'current', solution: text });
      const mark = { label: 'checked', passed: verdict.passed, total: verdict.total } as const;
      progress.save(`exercise:${id}`, { [solutionPathInEditor(id)]: readStub(id, course) }, files, mark);
      return progress.readGraded(id)?.solvedBefore;
    };
    return { ...progress, check };
  }

  it('fails only the new test, which the command line names and has a hint for', () => {
    const failed = verdict.tests.filter(({ failure }) => failure).map(({ name }) => name);
    expect(failed).toEqual([requirement]);

    const same = (words: string) => words;
    const paint = { good: same, bad: same, pending: same, quiet: same, strong: same };
    const shown = markSolved(verdict);
    const help = loadRevealedHints(disk, shown, readHints(id, course), true);
    const row = { verdict: shown, total: verdict.total, help };
    const output = formatScoreboard([{ title: 'Chapter', exercises: [row] }], paint, { columns: 1_000 });
    for (const part of [
      'stays solved',
      '! Failed: Rejects an overdraft.',
      'hint: ',
      '1 of 1 exercise solved',
    ])
      expect(output).toContain(part);
    expect(help.hints).toHaveLength(1);
  });

  it('stays solved on the command line where it was solved', () => {
    writeAnswer(text);
    npmTest(passed);
    appendFileSync(`${disk}/test/exercises/${id}/suite.test.ts`, '// A stricter version.\n');
    expect([npmTest(), npmTest()]).toEqual(['earlier-suite', 'earlier-suite']);
  });

  it('is not solved for a learner who never solved it', () => {
    writeAnswer(text);
    expect([npmTest(), openPage().check()]).toEqual([undefined, undefined]);
  });

  describe.each(olderFiles)('with a progress file from $from', ({ file }) => {
    it.each(['before', 'after'])('stays solved on the command line if imported %s the first run', (when) => {
      if (when === 'after') {
        writeAnswer(text);
        npmTest();
      }
      importProgressToDisk(disk, file);
      expect([npmTest(), npmTest()]).toEqual(['earlier-suite', 'earlier-suite']);
    });

    it.each(['before', 'after'])('stays solved in the page if imported %s the first check', (when) => {
      const page = openPage();
      if (when === 'after') page.check();
      page.importProgress(file);
      expect([page.check(), page.check(), page.check()]).toEqual(Array(3).fill('earlier-suite'));
      expect(page.readProgress()[0]!.status.kind).toBe('solved');
    });

    it('stays solved on the command line after the page has checked it', () => {
      const page = openPage();
      page.importProgress(file);
      page.check();
      importProgressToDisk(disk, JSON.stringify(page.exportProgress()));
      expect(npmTest()).toBe('earlier-suite');
    });
  });
});
