import { describe, expect, it } from 'vitest';
import { verdictFromTests } from '../../grading/verdict/verdict.ts';
import { buildProgressOverview, suggestNextStep } from '../course/progress-overview.ts';
import { createProgressStore } from './progress-store.ts';
import { memoryStorage, type KeyValueStorage } from './storage.ts';
import { storageContents, storageWithQuota } from './testing.ts';
import { createVersionedStore } from './versioned-store.ts';

/** We never delete or overwrite what a learner wrote, even if the course can no longer show it. */

const now = 36;
const open = (storage: KeyValueStorage) =>
  createProgressStore(createVersionedStore(storage), { now: () => now, session: 'me' });
const exported = (storage: KeyValueStorage) => JSON.stringify(open(storage).exportProgress());
const stub = { '/e.ts': 'stub' };
const solved = (id: string) => verdictFromTests(id, [{ name: 'one', state: 'passed' }]);

/** Saves under every kind of name, often enough for the history to be compacted. */
function keepWorking(storage: KeyValueStorage): void {
  const progress = open(storage);
  for (let edit = 0; edit < 40; edit++) {
    progress.save('exercise:c/e', stub, { '/e.ts': `edit ${edit}` }, { label: 'run' });
    progress.save('example:c/l#e.ts', stub, { '/e.ts': `edit ${edit}` }, { label: 'run' });
    progress.saveVerdict('c/e', solved('c/e'), { solution: '' });
    progress.savePrediction('c/l', 'q', `answer ${edit}`);
  }
}

describe('a stored record that can’t be read', () => {
  // `10-me` is the suffix of the next key that `open` writes.
  const records = {
    'lockstep:v2:exercise:c/e@10-me': '{"renamed":"edited", "files":{"/e.ts":"only copy"},"at":36}',
    'lockstep:v2:exercise:c/e@2-tab': '{"files":{"/e.ts":"cut of',
    'lockstep:v2:exercise:c/removed@3-tab': '"only a string"',
    'lockstep:v2:example:c/l#e.ts@10-me': '{"files":["example"]}',
    'lockstep:v2:verdict:c/e@10-me': '{"verdict":7,"at":36}',
    'lockstep:v2:prediction:c/l#q@10-me': '{"choice":"yes","at":36}',
    'lockstep:v2:review:card@4-tab': 'null',
    'lockstep:v2:constructor:c/e@5-tab': '{"text":"a kind of record that we don’t know"}',
  };
  const unreadableIn = (storage: KeyValueStorage) =>
    open(storage)
      .exportProgress()
      .unreadable?.map(({ key, text }) => [key, text])
      .sort();
  const expected = Object.entries(records).sort();

  it('is exported as it is', () => {
    expect(unreadableIn(memoryStorage(records))).toEqual(expected);
  });

  it('is the only kind of record that is exported like that', () => {
    const storage = memoryStorage();
    keepWorking(storage);
    open(storage).saveSetting('autorun', true);
    expect(unreadableIn(storage)).toBeUndefined();
  });

  it.each([
    ['', Infinity],
    [', and evicts history because storage is full', 2_500],
  ])('stays when the page saves under the same name%s', (_, quota) => {
    const storage = storageWithQuota(quota, records);
    keepWorking(storage);
    expect(open(storage).readFiles('exercise:c/e', stub)).toEqual({ '/e.ts': 'edit 39' });
    expect(storageContents(storage)).toMatchObject(records);
    expect(unreadableIn(storage)).toEqual(expected);
  });

  it.each([
    ['another', {}],
    ['the same', records],
  ])('is kept once, however often it’s imported into %s browser', (_, stored) => {
    const storage = memoryStorage(stored);
    const file = exported(memoryStorage(records));
    expect(open(storage).importProgress(file).message).toContain('8 records that this version');
    open(storage).importProgress(file);
    expect(storage.keys()).toHaveLength(expected.length);
    keepWorking(storage);
    expect(unreadableIn(storage)).toEqual(expected);
  });

  it('is kept beside an imported one that has the same key', () => {
    const key = 'lockstep:v2:exercise:c/e@1-tab';
    const storage = memoryStorage({ [key]: 'here' });
    open(storage).importProgress(exported(memoryStorage({ [key]: 'there' })));
    expect(unreadableIn(storage)).toEqual([
      [key, 'here'],
      [key, 'there'],
    ]);
  });

  it('can’t be used by a file to put code into an editor', () => {
    const text = JSON.stringify({ label: 'edited', files: { '/e.ts': 'a stranger’s code' }, at: 1 });
    const file = {
      ...open(memoryStorage()).exportProgress(),
      unreadable: [{ key: 'lockstep:v2:exercise:c/e@1-x', text }],
    };
    const storage = memoryStorage();
    expect(open(storage).importProgress(JSON.stringify(file)).kind).toBe('imported');
    expect(open(storage).readFiles('exercise:c/e', stub)).toEqual(stub);
  });
});

describe('code for an exercise or example that no longer exists', () => {
  function storageWithOldWork() {
    const storage = memoryStorage();
    const progress = open(storage);
    for (const subject of ['exercise:c/removed', 'example:c/removed#e.ts'] as const)
      for (const text of ['first', 'second'])
        progress.save(subject, stub, { '/e.ts': text }, { label: 'run' });
    progress.saveVerdict('c/removed', solved('c/removed'), { solution: '' });
    return storage;
  }

  it('stays in storage and in the export with its history, also after an import', () => {
    const storage = storageWithOldWork();
    const before = storageContents(storage);
    keepWorking(storage);
    expect(storageContents(storage)).toMatchObject(before);

    const elsewhere = memoryStorage();
    open(elsewhere).importProgress(exported(storage));
    const { exercises, examples } = open(elsewhere).exportProgress();
    for (const work of [exercises['c/removed'], examples['c/removed#e.ts']])
      expect(work?.versions.map(({ files }) => files['/e.ts'])).toEqual(['stub', 'first', 'second']);
  });

  it('doesn’t count toward the course’s progress', () => {
    const chapters = [
      { id: 'c', title: 'C', exercises: [{ id: 'c/e', title: 'E', tests: 1, lesson: '/c/l/' }] },
    ];
    const overview = buildProgressOverview(chapters, open(storageWithOldWork()).readProgress());
    expect(overview[0]!.exercises.map(({ status }) => status.kind)).toEqual(['not-started']);
    expect(suggestNextStep(overview)).toMatchObject({ kind: 'begin' });
  });

  it('stays in the history if only one of an example’s files was removed', () => {
    const storage = memoryStorage();
    const original = { ...stub, '/removed.ts': 'stub' };
    for (const text of ['first', 'last'])
      open(storage).save('example:c/l#e.ts', original, { ...stub, '/removed.ts': text }, { label: 'run' });
    keepWorking(storage);
    const history = open(storage).history('example:c/l#e.ts');
    expect(history.map(({ files }) => files['/removed.ts'])).toContain('last');
  });
});
