import { describe, expect, it } from 'vitest';
import { explainFailure } from '../../grading/verdict/explain-failure.ts';
import { verdictFromTests } from '../../grading/verdict/verdict.ts';
import { createVersionedStore } from './versioned-store.ts';
import { createProgressStore } from './progress-store.ts';
import { compactVerdict } from './stored-verdict.ts';
import { memoryStorage, type KeyValueStorage } from './storage.ts';
import { storageContents, storageWithQuota } from './testing.ts';
import type { VersionMark } from './code-versions.ts';

const id = 'state-machines/bank-account';
const subject = `exercise:${id}` as const;
const files = (text: string) => ({ '/bank-account.ts': text });
const stub = files('stub');
const edited: VersionMark = { label: 'edited' };
const minute = 60_000;

function open(storage: KeyValueStorage | undefined, time = { now: 1_000 }, session = 'me') {
  return createProgressStore(createVersionedStore(storage), { now: () => time.now, session });
}

const verdict = (passed: number, total = 2) =>
  verdictFromTests(
    id,
    Array.from({ length: total }, (_, n) => ({ name: `${n}`, state: n < passed ? 'passed' : 'todo' })),
  );

describe('the progress store', () => {
  it('returns what was saved, from another store on the same storage', () => {
    const storage = memoryStorage();
    expect(open(storage).save(subject, stub, files('mine'), edited)).toBe('saved');
    expect(open(storage).readFiles(subject, stub)).toEqual(files('mine'));
  });

  it('shows the course’s own text until the learner changes it', () => {
    expect(open(memoryStorage()).readFiles(subject, stub)).toEqual(stub);
  });

  it('separates versions by pauses, checks and resets, and never rewrites an old one', () => {
    const time = { now: 0 };
    const written: string[] = [];
    const storage = memoryStorage();
    const progress = open(
      { ...storage, setItem: (key, value) => (written.push(value), storage.setItem(key, value)) },
      time,
    );
    for (const text of ['a', 'ab', 'abc']) {
      time.now += 300;
      progress.save(subject, stub, files(text), edited);
    }
    progress.save(subject, stub, files('abc'), { label: 'checked', passed: 1, total: 2 });
    time.now += 300;
    progress.save(subject, stub, files('abcd'), edited);
    time.now += 10 * minute;
    progress.save(subject, stub, files('abcde'), edited);
    expect(progress.history(subject).map(({ label, files }) => [label, files['/bank-account.ts']])).toEqual([
      ['original', 'stub'],
      ['checked', 'abc'],
      ['edited', 'abcd'],
      ['edited', 'abcde'],
    ]);
    expect(written.filter((text) => text.includes('"stub"'))).toHaveLength(1);
    expect(written).toHaveLength(7);
  });

  it('lists exercises with their outcome, latest first', () => {
    const time = { now: 1 };
    const progress = open(memoryStorage(), time);
    progress.save(subject, stub, files('x'), edited);
    progress.saveVerdict(id, verdict(1), { solution: 'x' });
    time.now = 50;
    progress.save('exercise:state-machines/majority-vote', stub, files('x'), edited);
    expect(
      progress.readProgress().map(({ exercise, status }) => [exercise, status.kind, status.verdict?.passed]),
    ).toEqual([
      ['state-machines/majority-vote', 'in-progress', undefined],
      [id, 'in-progress', 1],
    ]);
  });

  it('loses only the last keystrokes when a tab crashes while it writes them', () => {
    const storage = memoryStorage();
    const progress = open(storage);
    for (const text of ['first words', 'first words, and more'])
      progress.save(subject, stub, files(text), edited);
    const key = storage.keys().find((key) => storage.getItem(key)!.includes('and more'))!;
    storage.setItem(key, storage.getItem(key)!.slice(0, 30));
    const again = open(storage);
    expect(again.readFiles(subject, stub)).toEqual(files('first words'));
    again.save(subject, stub, files('second words'), edited);
    expect(again.readFiles(subject, stub)).toEqual(files('second words'));
    expect(again.exportProgress().unreadable).toHaveLength(1);
  });

  it('keeps the prediction and the verdict from before an incomplete one', () => {
    const storage = memoryStorage();
    const progress = open(storage);
    progress.savePrediction('c/l', 'q', 'first');
    progress.savePrediction('c/l', 'q', 'second');
    progress.saveVerdict(id, verdict(1), { solution: 'x' });
    progress.saveVerdict(id, verdict(2), { solution: 'x' });
    for (const key of storage.keys())
      if (/second|solved/.test(storage.getItem(key)!)) storage.setItem(key, '{"torn');
    const again = open(storage);
    expect([again.readPrediction('c/l', 'q'), again.readGraded(id)?.verdict?.outcome]).toEqual([
      'first',
      'in-progress',
    ]);
  });

  it('keeps the order of versions when the clock is set back', () => {
    const time = { now: 9_000 };
    const progress = open(memoryStorage(), time);
    progress.save(subject, stub, files('a'), edited);
    time.now = 5;
    progress.save(subject, stub, files('ab'), edited);
    expect(progress.readFiles(subject, stub)).toEqual(files('ab'));
  });

  it('does not announce a change that changes nothing', () => {
    const storage = memoryStorage();
    const progress = open(storage);
    progress.save(subject, stub, files('a'), { label: 'solved' });
    const before = storageContents(storage);
    progress.save(subject, stub, files('a'), edited);
    expect(storageContents(storage)).toEqual(before);
  });

  it('notifies its listeners until they unsubscribe', () => {
    const progress = open(memoryStorage());
    let notifications = 0;
    const unsubscribe = progress.subscribe(() => notifications++);
    progress.savePrediction('lesson', 'q', 'a');
    unsubscribe();
    progress.savePrediction('lesson', 'q', 'b');
    expect([notifications, progress.readPrediction('lesson', 'q')]).toEqual([1, 'b']);
  });
});

describe('a full storage', () => {
  const long = (text: string) => files(text.repeat(100));

  /** Six versions, and no space for a seventh. */
  function fullStorage(): { storage: KeyValueStorage; time: { now: number } } {
    const time = { now: 0 };
    const roomy = memoryStorage();
    const progress = open(roomy, time);
    'abcdef'.split('').forEach((letter) => {
      time.now += minute;
      progress.save(subject, stub, long(letter), { label: letter === 'b' ? 'solved' : 'edited' });
    });
    const items = storageContents(roomy);
    const used = Object.entries(items).reduce((sum, [key, value]) => sum + key.length + value.length, 0);
    time.now += minute;
    return { storage: storageWithQuota(used, items), time };
  }

  it('drops the oldest history, and keeps the first version, the solution and the newest', () => {
    const { storage, time } = fullStorage();
    const progress = open(storage, time);
    expect(progress.save(subject, stub, long('g'), edited)).toBe('saved');
    const letters = open(storage, time)
      .history(subject)
      .map(({ files }) => files['/bank-account.ts']![0]);
    expect(letters).toEqual(['s', 'a', 'b', 'd', 'e', 'f', 'g']);
  });

  it('drops the history of other exercises before the newest text of any', () => {
    const { storage, time } = fullStorage();
    const progress = open(storage, time);
    const saved = 'ghijk'
      .split('')
      .filter(
        (letter) => progress.save(`exercise:other/${letter}`, files('s'), long(letter), edited) === 'saved',
      );
    expect(saved).toEqual(['g', 'h']);
    const again = open(storage);
    expect(again.readFiles(subject, stub)).toEqual(long('f'));
    for (const letter of saved)
      expect(again.readFiles(`exercise:other/${letter}`, files('s'))).toEqual(long(letter));
  });

  it('reports when nothing can be dropped, drops nothing in vain, and keeps the text in the page', () => {
    const { storage, time } = fullStorage();
    const before = storageContents(storage);
    const progress = open(storage, time);
    expect(progress.save(subject, stub, files('x'.repeat(10_000)), edited)).toBe('full');
    expect(storageContents(storage)).toEqual(before);
    expect(progress.readFiles(subject, stub)['/bank-account.ts']).toHaveLength(10_000);
    expect(JSON.stringify(progress.exportProgress())).toContain('x'.repeat(10_000));
  });

  it('stores what it kept in the page once there is space', () => {
    const storage = storageWithQuota(3_000, { other: 'x'.repeat(2_900) });
    const progress = open(storage);
    expect(progress.save(subject, stub, long('mine'), edited)).toBe('full');
    storage.removeItem('other');
    expect(progress.save(subject, stub, long('mind'), edited)).toBe('saved');
    expect(open(storage).readFiles(subject, stub)).toEqual(long('mind'));
  });
});

it('keeps everything in the page when storage is forbidden, and says so', () => {
  const progress = open(undefined);
  expect(progress.save(subject, stub, files('mine'), edited)).toBe('forbidden');
  expect(progress.readFiles(subject, stub)).toEqual(files('mine'));
});

describe('a new version of the course', () => {
  it('does not move the learner’s code after the change was seen', () => {
    const progress = open(memoryStorage());
    progress.save(subject, stub, files('mine'), { label: 'solved' });
    progress.acceptEdition(subject, files('new stub'));
    expect(progress.history(subject).map(({ label, files }) => [label, files['/bank-account.ts']])).toEqual([
      ['original', 'stub'],
      ['original', 'new stub'],
      ['solved', 'mine'],
    ]);
  });
});

describe('export and import', () => {
  const laptop = () => {
    const progress = open(memoryStorage(), { now: 10 * minute }, 'laptop');
    progress.save(subject, stub, files('from the laptop'), edited);
    progress.saveVerdict(id, verdict(1), { solution: 'x' });
    progress.save('example:c/l#example.ts', { '/example.ts': 'a' }, { '/example.ts': 'b' }, { label: 'run' });
    progress.savePrediction('c/l', 'q', 'yes');
    return progress;
  };

  it('copies everything to another machine', () => {
    const storage = memoryStorage();
    const desk = open(storage);
    const report = desk.importProgress(JSON.stringify(laptop().exportProgress()));
    expect(report).toMatchObject({ kind: 'imported', added: [id, 'c/l#example.ts'] });
    const again = open(storage);
    expect(again.readFiles(subject, stub)).toEqual(files('from the laptop'));
    expect(again.readFiles('example:c/l#example.ts', {})).toEqual({});
    expect(again.readFiles('example:c/l#example.ts', { '/example.ts': 'a' })).toEqual({ '/example.ts': 'b' });
    expect([again.readGraded(id)?.verdict?.passed, again.readPrediction('c/l', 'q')]).toEqual([1, 'yes']);
  });

  it('shows the newer edit and keeps the other, whichever side it is on', () => {
    const file = JSON.stringify(laptop().exportProgress());
    const older = open(memoryStorage(), { now: 1 * minute });
    older.save(subject, stub, files('from the desk'), edited);
    expect(older.importProgress(file)).toMatchObject({ replaced: [id] });
    expect(older.history(subject).map(({ label, files }) => [label, files['/bank-account.ts']])).toEqual([
      ['before-import', 'from the desk'],
      ['original', 'stub'],
      ['imported', 'from the laptop'],
    ]);
    const newer = open(memoryStorage(), { now: 20 * minute });
    newer.save(subject, stub, files('from the desk'), edited);
    expect(newer.importProgress(file)).toMatchObject({ keptLocal: [id] });
    expect(newer.history(subject).map(({ label, files }) => [label, files['/bank-account.ts']])).toEqual([
      ['imported', 'from the laptop'],
      ['original', 'stub'],
      ['edited', 'from the desk'],
    ]);
  });

  it('names the code that a file would change, and nothing if it changes none', () => {
    const file = JSON.stringify(laptop().exportProgress());
    const desk = open(memoryStorage());
    expect(desk.changesBy(file)).toEqual([id, 'c/l#example.ts']);
    expect(desk.readFiles(subject, stub)).toEqual(stub);
    desk.importProgress(file);
    expect(desk.changesBy(file)).toEqual([]);
    const newer = open(memoryStorage(), { now: 20 * minute });
    newer.save(subject, stub, files('from the desk'), edited);
    expect(newer.changesBy(file)).toEqual(['c/l#example.ts']);
    expect(newer.changesBy('{"torn')).toEqual([]);
  });

  it('changes nothing the second time', () => {
    const storage = memoryStorage();
    const desk = open(storage);
    const file = JSON.stringify(laptop().exportProgress());
    desk.importProgress(file);
    const once = storageContents(storage);
    expect(desk.importProgress(file)).toMatchObject({
      kind: 'imported',
      added: [],
      replaced: [],
      keptLocal: [],
    });
    expect(storageContents(storage)).toEqual(once);
  });

  it('is done completely or not at all, even if the page crashes in the middle', () => {
    const file = JSON.stringify(laptop().exportProgress());
    const crashed: boolean[] = [];
    for (let steps = 0; crashed.at(-1) !== false; steps++) {
      const storage = memoryStorage();
      open(storage).save(subject, stub, files('from the desk'), edited);
      const before = storageContents(storage);
      let left = steps;
      const step =
        <A extends unknown[]>(act: (...args: A) => void) =>
        (...args: A) => {
          if (left-- <= 0) throw new Error('The tab is dead.');
          act(...args);
        };
      const crashing = { ...storage, setItem: step(storage.setItem), removeItem: step(storage.removeItem) };
      try {
        open(crashing).importProgress(file);
      } catch {
        // The tab crashed.
      }
      crashed.push(left < 0);
      const seen = open(storage);
      const imported = seen.readGraded(id)?.verdict !== undefined;
      expect(seen.readFiles(subject, stub)).toEqual(files(imported ? 'from the laptop' : 'from the desk'));
      expect(seen.readPrediction('c/l', 'q')).toBe(imported ? 'yes' : undefined);
      const nextDay = open(storage, { now: 1_440 * minute });
      if (!imported) expect(storageContents(storage)).toEqual(before);
      expect(nextDay.importProgress(file).kind).toBe('imported');
      expect(nextDay.readFiles(subject, stub)).toEqual(files('from the laptop'));
    }
    expect(crashed.length).toBeGreaterThan(8);
  });

  it('changes nothing when there is no space for all of it', () => {
    const storage = storageWithQuota(900);
    const desk = open(storage);
    desk.save(subject, stub, files('from the desk'), edited);
    const before = storageContents(storage);
    expect(desk.importProgress(JSON.stringify(laptop().exportProgress()))).toEqual({
      kind: 'refused',
      message:
        'There isn’t enough browser storage to import this file and keep your current code. Nothing was changed.',
      isStorageFull: true,
    });
    expect(storageContents(storage)).toEqual(before);
  });

  it.each([
    ['', 'The file is empty. Nothing was changed.'],
    ['{"format":"lockstep-prog', /not valid JSON\. It’s incomplete.* Nothing was changed\.$/],
    ['[]', /is not a progress file of Lockstep/],
    ['{"format":"lockstep-progress","version":2}', /format 2.*newer version/],
    ['{"format":"lockstep-progress","version":1}', /exportedAt should be present/],
    [
      '{"format":"lockstep-progress","version":1,"exportedAt":1,"exercises":{"a/b":{"versions":[{"label":"edited","at":1}]}},"examples":{},"predictions":{}}',
      /exercises › a\/b › versions › 1 › files should be present/,
    ],
  ])('rejects %s with a message', (text, message) => {
    const storage = memoryStorage();
    const report = open(storage).importProgress(text);
    expect(report.kind).toBe('refused');
    expect(report.message).toMatch(message);
    expect(storageContents(storage)).toEqual({});
  });
});

describe('a file imported over existing work', () => {
  const shown = (progress: ReturnType<typeof open>) => progress.readFiles(subject, stub)['/bank-account.ts'];
  /** The export of a cloned repository: its solution, dated when a tool wrote the file. */
  const cloned = (text: string, now: number) => {
    const there = open(memoryStorage(), { now });
    there.save(subject, stub, files(text), edited);
    return JSON.stringify(there.exportProgress());
  };

  it('does not win by a new date alone: its text was already here, and was edited since', () => {
    const here = open(memoryStorage(), { now: minute });
    here.save(subject, stub, files('first'), edited);
    here.save(subject, stub, files('second'), { label: 'checked', passed: 1, total: 2 });
    const file = cloned('first', 1_440 * minute);
    here.importProgress(file);
    expect(shown(here)).toBe('second');
    here.importProgress(file);
    expect(shown(here)).toBe('second');
  });

  it('does not replace an edit with a stub', () => {
    const here = open(memoryStorage(), { now: minute });
    here.save(subject, stub, files('mine'), edited);
    const there = open(memoryStorage(), { now: 2 * minute });
    there.save(subject, stub, files('theirs'), edited);
    there.save(subject, stub, stub, { label: 'original' });
    here.importProgress(JSON.stringify(there.exportProgress()));
    expect(shown(here)).toBe('mine');
  });
});

it('stores only the end of long console output, so that the progress file stays valid', () => {
  const printed = Array.from({ length: 5_000 }, (_, line) => String(line));
  const verdict = verdictFromTests('raft/request-vote', [{ name: 'a', state: 'failed', printed }]);
  const stored = compactVerdict({ ...verdict, printed });
  for (const each of [stored, ...stored.tests]) expect(each.printed).toEqual(['…', ...printed.slice(-49)]);
});

it('stores the call of the first failed test, and the explanations of all', () => {
  const failed = (name: string) => ({
    name,
    state: 'failed' as const,
    failure: {
      kind: 'threw' as const,
      name: 'RangeError',
      message: '`step` threw RangeError: too far.',
      calls: [{ name: 'step', given: [] }],
    },
  });
  const { tests } = compactVerdict(verdictFromTests('raft/request-vote', ['a', 'b'].map(failed)));
  expect(tests.map(({ failure }) => failure?.calls?.length)).toEqual([1, undefined]);
  expect(tests.map(({ failure }) => explainFailure('a test', failure!).title)).toEqual(
    Array(2).fill('`step` threw RangeError: too far.'),
  );
});

it('keeps a test’s own words through an export and an import', () => {
  const words = {
    testMessage: 'Bob paid twice.',
    label: 'after a crash',
    steps: ['pay'],
  };
  const failure = { kind: 'wrong', name: 'AssertionError', message: '', ...words } as const;
  const [there, here] = [open(memoryStorage()), open(memoryStorage())];
  there.saveVerdict(
    'raft/request-vote',
    verdictFromTests('raft/request-vote', [{ name: 'a', state: 'failed', failure }]),
    { solution: 'x' },
  );
  here.importProgress(JSON.stringify(there.exportProgress()));
  expect(here.readGraded('raft/request-vote')?.verdict?.tests[0]?.failure).toEqual(failure);
});
