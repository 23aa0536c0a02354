/** The page and the terminal agree on an exercise's status: the browser's store, a clone on disk, and their sync. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readStub } from '../../src/catalogue/catalogue.ts';
import {
  exportProgressFromDisk,
  progressStamp,
  readSharedProgress,
  recordSharedProgress,
  recordVerdicts,
} from '../../src/features/cli/disk-progress.ts';
import { resetExercise } from '../../src/features/cli/reset-exercise.ts';
import { loadRevealedHints } from '../../src/features/cli/revealed-hints.ts';
import { describeExerciseStatus } from '../../src/features/course/progress-overview.ts';
import { pullFile } from '../../src/features/progress/file-sync.ts';
import { parseProgressFile, type ProgressData } from '../../src/features/progress/progress-file.ts';
import { createProgressStore } from '../../src/features/progress/progress-store.ts';
import { createProgressSync } from '../../src/features/progress/progress-sync.ts';
import { memoryStorage } from '../../src/features/progress/storage.ts';
import { exerciseStatus, hashOfText } from '../../src/features/progress/stored-verdict.ts';
import { createVersionedStore } from '../../src/features/progress/versioned-store.ts';
import { verdictFromTests } from '../../src/grading/verdict/verdict.ts';
import { readText } from '../../src/lib/node/read-text.ts';

const id = 'c/a';
const subject = `exercise:${id}` as const;
const [solved, failing] = ['solved', '1 of 2 tests pass'];

/** Code passes if it begins with `right`. */
const verdictOn = (code: string) =>
  verdictFromTests(id, [
    { name: 'one', state: 'passed' },
    code.startsWith('right')
      ? { name: 'two', state: 'passed' }
      : { name: 'two', state: 'failed', failure: { kind: 'wrong', name: 'Error', message: 'No.' } },
  ]);
const tick = () => vi.setSystemTime(Date.now() + 100);
const statusIn = ({ exercises }: ProgressData) =>
  describeExerciseStatus(exerciseStatus(exercises[id]?.versions.at(-1), exercises[id]?.graded));

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(`${tmpdir()}/lockstep-status-`);
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(folder, { recursive: true });
});

function createClone() {
  const root = mkdtempSync(`${folder}/clone-`);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(`${root}/${path}`), { recursive: true });
    writeFileSync(`${root}/${path}`, text);
  };
  write(`test/exercises/${id}/suite.test.ts`, '');
  write(`test/exercises/${id}/solution.ts`, '// BEGIN SOLUTION: do it\n// END SOLUTION\n');
  const stub = readStub(id, root);
  const save = (code: string) => write(`exercises/${id}.ts`, code);
  const read = () => readText(`${root}/exercises/${id}.ts`);
  const grade = (isFinal: boolean, verdict = verdictOn(read())) => {
    tick();
    return recordVerdicts(root, [verdict], { isFinal });
  };
  save(stub);
  return {
    ...{ root, stub, save, read },
    test: (verdict?: ReturnType<typeof verdictOn>) => grade(true, verdict),
    watch: () => grade(false),
    reset: () => (tick(), resetExercise(id, root)),
    status: () => statusIn(exportProgressFromDisk(root)),
  };
}

function openPage(clone: ReturnType<typeof createClone>, storage = memoryStorage()) {
  const { root, stub } = clone;
  const versioned = createVersionedStore(storage);
  const store = createProgressStore(versioned, { clone: root, now: () => Date.now() });
  const original = { '/a.ts': stub };
  let writes = 0;
  const sync = createProgressSync({
    store,
    disk: {
      readProgress: async () => ({ stamp: progressStamp(root), progress: readSharedProgress(root) }),
      async recordProgress(file) {
        writes++;
        recordSharedProgress(root, parseProgressFile(JSON.stringify(file)));
      },
    },
    async syncFiles(ids) {
      const disk = { read: async () => ({ code: clone.read() }) };
      if (ids.length > 0) await pullFile({ id, stub, store: versioned, clone: root, disk });
    },
  });
  /** As if file sync had already written it. */
  function put(code: string) {
    tick();
    const mark = { label: code === stub ? 'original' : 'edited' } as const;
    store.save(subject, original, { '/a.ts': code }, mark, undefined, { clone: root });
    clone.save(code);
  }
  return {
    ...{ store, storage, sync, put },
    writes: () => writes,
    type(code: string) {
      put(code);
      store.saveVerdict(id, verdictOn(code), { suite: 'current', solution: code });
    },
    reset: () => put(stub),
    async statuses() {
      await sync();
      return [statusIn(store.exportProgress()), clone.status()];
    },
  };
}

it('follows the rules, whenever the page and the terminal exchange their results', async () => {
  const action = fc.constantFrom('type', 'save', 'test', 'watch', 'reset', 'resetInPage', 'sync');
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(action, fc.boolean()), { size: 'max', maxLength: 14 }),
      async (script) => {
        const clone = createClone();
        const page = openPage(clone);
        let isSolved = false;
        let graded: string | undefined;
        for (const [index, [name, isRight]] of script.entries()) {
          const code = `${isRight ? 'right' : 'wrong'} ${index}`;
          const wasStub = clone.read() === clone.stub;
          // The page shows the file before the learner can act on it.
          if (name === 'sync' || name === 'resetInPage') await page.sync();
          if (name === 'type') page.type(code);
          if (name === 'save') clone.save(code);
          if (name === 'test' || name === 'watch' || name === 'reset') clone[name]();
          if (name === 'resetInPage') page.reset();

          if (name.startsWith('reset')) isSolved = false;
          if (name === 'type' || (!wasStub && (name === 'test' || name === 'watch'))) {
            graded = clone.read();
            isSolved = graded.startsWith('right') || (isSolved && name !== 'test');
          }
        }
        const code = clone.read();
        const unsolved = code === clone.stub ? 'not started' : code === graded ? failing : 'started';
        expect(await page.statuses()).toEqual(Array(2).fill(isSolved ? solved : unsolved));
        const writes = page.writes();
        await page.sync();
        expect(page.writes(), 'writes after both sides agree').toBe(writes);
      },
    ),
    { numRuns: 150 },
  );
});

it('notices a reset by Git, and forgets the hints after any reset', async () => {
  const clone = createClone();
  const page = openPage(clone);
  const hints = (revealNext = false) =>
    loadRevealedHints(clone.root, verdictOn('wrong'), { two: 'A hint.' }, revealNext).hints;
  for (const reset of [() => clone.save(clone.stub), page.reset, clone.reset]) {
    page.type('right');
    await page.sync();
    expect(hints(true)).toHaveLength(1);
    reset();
    expect(await page.statuses()).toEqual(['not started', 'not started']);
    clone.test();
    expect(hints()).toEqual([]);
  }
});

it('says which exercises a failure has unsolved', async () => {
  const clone = createClone();
  const page = openPage(clone);
  page.type('right');
  page.type('wrong');
  await page.sync();
  expect([clone.watch(), clone.test(), clone.test()].map((each) => each.noLongerSolved)).toEqual([
    [],
    [id],
    [],
  ]);
});

it('keeps the results of two clones on one port apart', async () => {
  const [first, second] = [createClone(), createClone()];
  const page = openPage(first);
  page.type('right');
  await page.sync();
  expect(await openPage(second, page.storage).statuses()).toEqual(['not started', 'not started']);
  expect(await openPage(first, page.storage).statuses()).toEqual([solved, solved]);
  second.save('wrong');
  second.watch();
  expect(await openPage(second, page.storage).statuses()).toEqual([failing, failing]);
});

describe('an exercise that was solved in the browser under version 1.2', () => {
  function upgrade() {
    const clone = createClone();
    const page = openPage(clone);
    page.put('right');
    page.store.adoptVerdict(id, {
      verdict: verdictOn('right'),
      at: Date.now(),
      codeHash: hashOfText('right'),
    });
    return { clone, page };
  }

  it('is solved in the terminal too', async () => {
    expect(await upgrade().page.statuses()).toEqual([solved, solved]);
  });

  it('stays solved if a stricter suite fails in the terminal first', async () => {
    const { clone, page } = upgrade();
    clone.test(verdictOn('wrong'));
    expect(await page.statuses()).toEqual([solved, solved]);
    expect(clone.test(verdictOn('wrong')).solved.has(id)).toBe(true);
  });

  it('stays solved in the page if it was reset before the upgrade, but not after', async () => {
    const [before, after] = [upgrade(), upgrade()];
    before.clone.save(before.clone.stub);
    expect(await before.page.statuses()).toEqual([solved, 'not started']);
    after.clone.reset();
    expect(await after.page.statuses()).toEqual(['not started', 'not started']);
  });
});
