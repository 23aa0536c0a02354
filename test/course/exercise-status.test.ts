/** The page and the terminal agree on an exercise's status: the browser's store, a clone on disk, and their sync. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readStub } from '../../src/catalogue/catalogue.ts';
import {
  exportProgressFromDisk,
  importProgressToDisk,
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
import { suiteFingerprint } from '../../src/grading/cli/hash-sources.ts';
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
    watch: (verdict?: ReturnType<typeof verdictOn>) => grade(false, verdict),
    changeSuite: () => write(`test/exercises/${id}/suite.test.ts`, '// A stricter version.'),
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
      store.saveVerdict(id, verdictOn(code), { suite: suiteFingerprint(id, root), solution: code });
    },
    reset: () => put(stub),
    async statuses() {
      await sync();
      return [statusIn(store.exportProgress()), clone.status()];
    },
  };
}

const gitActions = ['stash', 'pop', 'switchBranch'] as const;

it('follows the rules, whenever the page and the terminal exchange their results', async () => {
  const action = fc.constantFrom(
    ...(['type', 'save', 'test', 'watch', 'reset', 'resetInPage', 'sync'] as const),
    ...gitActions,
  );
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(action, fc.boolean()), { size: 'max', maxLength: 20 }),
      fc.boolean(),
      async (script, startsSolved) => {
        const steps = startsSolved ? [['type', true] as const, ...script] : script;
        const clone = createClone();
        const page = openPage(clone);
        let isSolved = false;
        let graded: string | undefined;
        const passed = new Set<string>();
        const everGraded = new Set<string>();
        const stashes: string[] = [];
        let otherBranch = 'wrong on the other branch';
        for (const [index, [name, isRight]] of steps.entries()) {
          const code = `${isRight ? 'right' : 'wrong'} ${index}`;
          const wasStub = clone.read() === clone.stub;
          // The page shows the file before the learner can act on it.
          if (name === 'sync' || name === 'resetInPage') await page.sync();
          if (name === 'type') page.type(code);
          if (name === 'save') clone.save(code);
          if (name === 'test' || name === 'watch' || name === 'reset') clone[name]();
          if (name === 'resetInPage') page.reset();

          if (gitActions.some((each) => each === name)) {
            // Either the page sees what Git does, or it's closed and the terminal grades another exercise.
            const isPageOpen = isRight;
            if (!isPageOpen) await page.sync();
            const before = clone.read();
            if (name === 'stash') stashes.push(before);
            clone.save(
              name === 'stash' ? clone.stub : name === 'pop' ? (stashes.pop() ?? before) : otherBranch,
            );
            if (name === 'switchBranch') otherBranch = before;
            if (isPageOpen) await page.sync();
            else recordVerdicts(clone.root, []);
            isSolved = clone.read() !== clone.stub && (isSolved || passed.has(clone.read()));
            expect(clone.status() === solved, `solved after ${name}`).toBe(isSolved);
          }

          if (name.startsWith('reset') && !wasStub) passed.clear();
          if (clone.read() === clone.stub) [isSolved, graded] = [false, undefined];
          if (name === 'type' || (!wasStub && (name === 'test' || name === 'watch'))) {
            graded = clone.read();
            isSolved = graded.startsWith('right') || (isSolved && name !== 'test');
            if (graded.startsWith('right')) passed.add(graded);
            everGraded.add(graded);
          }
        }
        const code = clone.read();
        const unsolved = code === clone.stub ? 'not started' : code === graded ? failing : 'started';
        const [inPage, inTerminal] = await page.statuses();
        expect(inPage).toBe(inTerminal);
        // Failing code that comes back has its count only if one side still has that verdict.
        const mayHaveCount = everGraded.has(code) && code.startsWith('wrong');
        expect(isSolved ? [solved] : mayHaveCount ? [unsolved, failing] : [unsolved]).toContain(inPage);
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

describe('passing code that Git brings back', () => {
  async function solveAndStash() {
    const clone = createClone();
    const page = openPage(clone);
    page.type('right');
    await page.sync();
    clone.save(clone.stub);
    clone.test();
    expect(await page.statuses()).toEqual(['not started', 'not started']);
    return { clone, page };
  }

  it('is solved without a run, whatever ran in between', async () => {
    const { clone, page } = await solveAndStash();
    clone.save('other');
    expect(await page.statuses()).toEqual(['started', 'started']);
    for (const code of ['right, on another branch', 'wrong']) {
      clone.save(code);
      clone.test();
    }
    clone.save('right');
    expect([clone.status(), ...(await page.statuses())]).toEqual([solved, solved, solved]);
  });

  it('isn’t solved after a reset, even one that the page hasn’t seen', async () => {
    const clone = createClone();
    const page = openPage(clone);
    page.type('right');
    await page.sync();
    clone.reset();
    clone.save('right');
    expect(await page.statuses()).toEqual(['started', 'started']);
  });

  it('is solved after an edit of the stub that the learner has undone', async () => {
    const { clone, page } = await solveAndStash();
    const original = { '/a.ts': clone.stub };
    page.put(`${clone.stub}x`);
    page.store.save(subject, original, original, { label: 'edited' }, undefined, { clone: clone.root });
    clone.save('right');
    expect(await page.statuses()).toEqual([solved, solved]);
  });

  it('is solved only in its own clone', async () => {
    const { clone, page } = await solveAndStash();
    const fresh = createClone();
    await openPage(fresh, page.storage).sync();
    fresh.save('right');
    expect(await openPage(fresh, page.storage).statuses()).toEqual(['started', 'started']);
    fresh.reset();
    await openPage(fresh, page.storage).sync();
    await page.sync();
    clone.save('right');
    expect(await page.statuses()).toEqual([solved, solved]);
  });

  it('stays solved if the suite has become stricter meanwhile', async () => {
    const { clone } = await solveAndStash();
    clone.changeSuite();
    clone.save('right');
    expect(clone.test(verdictOn('wrong')).solved.get(id)?.solvedBefore).toBe('earlier-suite');
  });
});

describe.each(['sync', 'watch', 'import', 'nothing'])(
  'code that passes only in the page, after %s',
  (step) => {
    async function failInTerminal(hasSuiteChanged: boolean) {
      const clone = createClone();
      const page = openPage(clone);
      page.type('right');
      if (hasSuiteChanged) clone.changeSuite();
      if (step === 'watch' || step === 'import') clone.watch(verdictOn('wrong'));
      if (step === 'import') importProgressToDisk(clone.root, JSON.stringify(page.store.exportProgress()));
      else if (step !== 'nothing') await page.sync();
      clone.test(verdictOn('wrong'));
      return [...(await page.statuses()), clone.test(verdictOn('wrong')).solved.get(id)?.solvedBefore];
    }

    it('is an ordinary failure under the same suite', async () => {
      expect(await failInTerminal(false)).toEqual([failing, failing, undefined]);
    });

    it('stays solved under another suite', async () => {
      expect(await failInTerminal(true)).toEqual([solved, solved, 'earlier-suite']);
    });
  },
);

it('gives a suite the same fingerprint under every version of Node', () => {
  const { root } = createClone();
  const here = suiteFingerprint(id, root);
  vi.stubGlobal('process', { ...process, version: 'v99.0.0' });
  const elsewhere = suiteFingerprint(id, root);
  vi.unstubAllGlobals();
  expect(elsewhere).toBe(here);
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
