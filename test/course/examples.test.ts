import { existsSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { openTypeCheck } from '../../src/grading/cli/checker.ts';
import { transcript } from '../../src/grading/sandbox/transcript.ts';
import { lineToChange } from '../../src/features/course/example-task.ts';
import { shownLines } from '../../src/features/course/example-folding.ts';
import { readExamples } from './examples.ts';
import { cachedTest } from './cached.ts';
import { openWorkers, type WorkerPool } from '../../src/grading/sandbox/process/workers.ts';
import { readText } from '../../src/lib/node/read-text.ts';

let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkers();
});

const runner = [
  'src/grading/sandbox/process/workers.ts',
  'src/grading/sandbox/worker/grade.ts',
  'src/grading/sandbox/worker/serve.ts',
  'test/course/examples.test.ts',
];

describe.each(readExamples())('$lesson: $title', ({ lesson, files, sources, entry, expectation, task }) => {
  it('prints the output that the lesson shows', async () => {
    expect(existsSync(expectation), 'Run: npm run maintain -- examples').toBe(true);
    await cachedTest(`run-of-${sources[0]}`, [...sources, `${sources[0]}.out`, ...runner], async () =>
      expect(
        transcript(await workers.run(files, entry)),
        'If you intended this change, run npm run maintain -- examples, and read the difference',
      ).toBe(readText(expectation)),
    );
  });

  it('has no type errors', () =>
    cachedTest(
      `types-of-${sources[0]}`,
      [...sources, 'src/grading/typecheck', 'test/course/examples.test.ts'],
      async () => {
        const diagnose = await openTypeCheck();
        for (const path of Object.keys(files)) expect(diagnose(files, path), path).toEqual([]);
      },
    ));

  it.runIf(task)('has a task that only the correct line solves', () =>
    cachedTest(
      `task-of-${sources[0]}`,
      [lesson, ...sources, 'src/grading/typecheck', ...runner],
      async () => {
        const { file, change, prints, answer, wrong } = task!;
        const changed = (line: string) => ({
          ...files,
          [`/${file}`]: files[`/${file}`]!.replace(change, () => line),
        });
        const source = files[`/${file}`]!;
        expect(lineToChange(source, task!)(source), 'is folded').toBeLessThanOrEqual(shownLines(source));
        const solved: string[] = [];
        for (const line of [change, ...wrong, answer]) {
          const printed = transcript(await workers.run(changed(line), entry)).split('\n');
          if (printed.some((text) => text.startsWith(prints))) solved.push(line);
        }
        expect(solved).toEqual([answer]);
        expect((await openTypeCheck())(changed(answer), `/${file}`)).toEqual([]);
      },
    ),
  );

  it('fits its editor', () => {
    for (const [path, source] of Object.entries(files)) {
      const long = source.split('\n').filter((line) => line.length > 80);
      expect(long, `${path} has lines of more than 80 characters`).toEqual([]);
    }
  });
});
