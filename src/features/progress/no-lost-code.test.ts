/** The guarantee that a learner's code isn't lost, tested across the editor, the history, imports and the files. */
import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createDraft } from './editor-draft.ts';
import { contentFingerprint } from './file-record.ts';
import { startFileSync } from './file-sync.ts';
import { createProgressStore } from './progress-store.ts';
import { memoryStorage } from './storage.ts';
import { simulateSharedTabStorage, storageContents, storageWithQuota } from './testing.ts';
import { createVersionedStore } from './versioned-store.ts';

const subject = 'exercise:a/b';
const path = '/b.ts';
const stub = 'stub';
const quota = 5_000_000;
const checked = { label: 'checked', passed: 1, total: 9 } as const;

/** A text's first line identifies it, which keeps failures readable. */
const nameOf = (text: string) => text.split('\n', 1)[0]!;
/** Long enough for everything to be saved, and for the next edit to be a new version. */
const pause = () => vi.advanceTimersByTimeAsync(60_000);

/** A browser with one page, on a hosted site or served by one of two clones, and a model of what must survive. */
function setUp(kB: number, hasFiles: boolean) {
  const storage = storageWithQuota(quota);
  const files = { A: stub, B: stub };
  let clone: keyof typeof files = 'A';
  let isUp = true;
  let onFileChange = () => {};
  let count = 0;
  const newText = (origin: string, filler = 'x') => `${origin} ${++count}\n${filler.repeat(kB * 1000)}`;

  const protectedTexts = new Set<string>();
  /** By clone, the edit that was made while its server was down. */
  const unsent = new Map<string, string>();
  /** The texts that the learner has put into the editor under each clone. */
  const edits = { A: new Set<string>(), B: new Set<string>() };

  function open() {
    const store = createVersionedStore(storage);
    const progress = createProgressStore(store, hasFiles ? { clone } : {});
    const draft = createDraft(progress, subject, { [path]: stub });
    const own = clone;
    const reachFile = () => {
      if (!isUp) throw new Error('The server is down.');
      return files[own];
    };
    const write = async (text: string, seen: readonly string[]) => {
      if (seen.includes(contentFingerprint(reachFile()))) files[own] = text;
      return files[own] === text;
    };
    const stop = hasFiles
      ? startFileSync({
          id: 'a/b',
          stub,
          store,
          clone,
          onState() {},
          disk: {
            read: async () => ({ code: reachFile() }),
            write: (_id, text, before) => write(text, [contentFingerprint(before)]),
            writeLast: (_id, text, seen) => write(text, seen),
            subscribe(_id, listener) {
              (onFileChange = listener)();
              return () => {};
            },
          },
        })
      : undefined;
    return { progress, draft, stop };
  }
  let page = open();

  const shown = () => page.draft.files()[path]!;
  const isWarned = () => page.draft.state().saved === 'full';
  const namesIn = (progress = createProgressStore(createVersionedStore(storage))) =>
    progress.history(subject).map(({ files }) => nameOf(files[path]!));
  const isStored = (text: string) => text === stub || namesIn().includes(nameOf(text));
  const used = () =>
    Object.entries(storageContents(storage)).reduce((sum, [key, text]) => sum + key.length + text.length, 0);

  async function expectEdit(text: string) {
    await pause();
    expect(nameOf(shown())).toBe(nameOf(text));
    edits[clone].add(text);
    if (!isUp) unsent.set(clone, text);
    else if (hasFiles) expect(nameOf(files[clone]), 'the file after an edit').toBe(nameOf(text));
  }

  /** @param act returns false if the page says that there is no room */
  async function replaceWith(text: string, act: () => boolean) {
    const before = shown();
    if (before === text) return;
    if (act()) {
      protectedTexts.add(before);
      return expectEdit(text);
    }
    expect(storage.keys(), 'a reason to reject it').toContain('filler');
    expect(nameOf(shown())).toBe(nameOf(before));
  }
  const hadRoom = () => page.draft.state().notice?.kind !== 'no-room';

  /** A conflict can't be called off, so with full storage the page can only warn. */
  function expectConflict(text: string) {
    if (!isWarned()) protectedTexts.add(text);
  }

  /** Full storage evicts routine versions. */
  function expectInHistory(text: string) {
    if (!storage.keys().includes('filler')) expect(namesIn()).toContain(nameOf(text));
  }

  async function reopen(next: typeof clone) {
    const [before, wasWarned, isSwitch] = [shown(), isWarned(), next !== clone];
    page.draft.close();
    await page.stop?.();
    if (wasWarned && !isUp) mayHaveLostEdit.add(clone);
    clone = next;
    const inFile = files[clone];
    isUp = true;
    page = open();
    await pause();
    if (!hasFiles) return void (wasWarned || expect(nameOf(shown())).toBe(nameOf(before)));
    if (mayHaveLostEdit.delete(clone))
      expect([inFile, ...edits[clone]].map(nameOf)).toContain(nameOf(files[clone]));
    else expect(nameOf(files[clone]), 'the file after opening').toBe(nameOf(unsent.get(clone) ?? inFile));
    unsent.delete(clone);
    expect(nameOf(shown())).toBe(nameOf(files[clone]));
    if (isSwitch && !wasWarned && shown() !== before) expectConflict(before);
  }
  /** The clones whose unsent edit the page couldn't store, or the learner may have deleted. */
  const mayHaveLostEdit = new Set<string>();

  const actions = {
    async type() {
      const text = newText('typed');
      page.draft.type(path, text);
      await expectEdit(text);
    },
    /** Within one burst of typing, a text is replaced by a short one, or by another of the same size. */
    async overwrite(amount: number) {
      const [first, second] = [newText('typed'), amount % 2 ? newText('pasted', 'y') : `short ${++count}`];
      page.draft.type(path, first);
      await vi.advanceTimersByTimeAsync(5_000);
      page.draft.type(path, second);
      await expectEdit(second);
      expectInHistory(first);
    },
    async overwriteFile(amount: number) {
      if (!hasFiles || !isUp) return;
      const [first, second] = [newText('saved'), amount % 2 ? newText('pasted', 'y') : `short ${++count}`];
      for (const text of [first, second]) {
        files[clone] = text;
        onFileChange();
        await vi.advanceTimersByTimeAsync(5_000);
      }
      expectInHistory(first);
    },
    check: () => page.draft.mark(page.draft.files(), Date.now(), checked),
    async work(times: number) {
      for (let done = 0; done < times; done++) {
        await actions.type();
        actions.check();
      }
    },
    reset: () =>
      replaceWith(stub, () => {
        page.draft.reset();
        return hadRoom();
      }),
    async restore(index: number) {
      const history = page.draft.history();
      const version = history[index % history.length];
      if (!version) return;
      await replaceWith(version.files[path]!, () => {
        page.draft.restore(version);
        return hadRoom();
      });
    },
    async import(checks: number) {
      const other = createProgressStore(createVersionedStore(memoryStorage()));
      const texts = Array.from({ length: checks + 1 }, () => newText('imported'));
      for (const text of texts) other.save(subject, { [path]: stub }, { [path]: text }, checked);
      const file = JSON.stringify(other.exportProgress());
      await replaceWith(texts.at(-1)!, () => page.progress.importProgress(file).kind === 'imported');
    },
    reload: () => reopen(clone),
    switchClones: () => reopen(clone === 'A' ? 'B' : 'A'),
    async editFile() {
      if (!hasFiles) return;
      const onlyInPage = unsent.get(clone);
      const text = (files[clone] = newText('saved'));
      unsent.delete(clone);
      isUp = true;
      onFileChange();
      await pause();
      expect([shown(), files[clone]].map(nameOf)).toEqual([text, text].map(nameOf));
      if (onlyInPage) expectConflict(onlyInPage);
    },
    async toggleServer() {
      if (!hasFiles) return;
      isUp = !isUp;
      onFileChange();
      if (isUp && unsent.delete(clone)) await expectEdit(shown());
    },
    /** Leaves between nothing and about 60 kB free. */
    fillStorage(free: number) {
      storage.removeItem('filler');
      storage.setItem(
        'filler',
        '-'.repeat(Math.max(0, quota - used() - 'filler'.length - Math.floor(1.55 ** free))),
      );
    },
    freeStorage: () => storage.removeItem('filler'),
    makeRoom() {
      const file = page.progress.exportProgress();
      const exported = file.exercises['a/b']?.versions.map(({ files }) => files[path]) ?? [];
      for (const text of exported) protectedTexts.delete(text!);
      for (const each of unsent.keys()) if (each !== clone) mayHaveLostEdit.add(each);
      page.progress.deleteExportedVersions(file);
    },
  };

  return {
    used,
    isWarned,
    shown,
    async run(action: keyof typeof actions, amount = 0) {
      await pause();
      await actions[action](amount);
      await pause();
      expect(isStored(shown()) || isWarned(), 'the latest text is stored, or the page warns').toBe(true);
      expect([stub, ...namesIn()]).toEqual(expect.arrayContaining([...protectedTexts].map(nameOf)));
    },
  };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const action = fc.constantFrom(
  ...(['type', 'type', 'check', 'work', 'reset', 'restore', 'import', 'reload'] as const),
  ...(['overwrite', 'overwriteFile'] as const),
  ...(['editFile', 'switchClones', 'toggleServer', 'fillStorage', 'freeStorage', 'makeRoom'] as const),
);
const scripts = fc.array(fc.tuple(action, fc.nat(25)), { maxLength: 25, size: 'max' });

describe.each([3, 10, 30])('with solutions of %i kB', (kB) => {
  it.each([
    ['on a hosted site', false],
    ['under npm start', true],
  ])('%s, the latest text and every protected version survive any sequence', async (_, hasFiles) => {
    await fc.assert(
      fc.asyncProperty(scripts, async (script) => {
        const browser = setUp(kB, hasFiles);
        for (const [action, amount] of script) await browser.run(action, amount);
      }),
      { numRuns: 30 },
    );
  });

  it('hundreds of routine saves, in the page and in an editor, don’t fill the storage', async () => {
    const browser = setUp(kB, true);
    for (let round = 0; round < 100; round++)
      for (const action of ['type', 'check', 'editFile'] as const) await browser.run(action);
    expect(browser.used()).toBeLessThan(300_000);
  });
});

it('rejects a reset when protected versions fill the storage, until the learner makes room', async () => {
  const browser = setUp(10, false);
  for (const action of ['type', 'reset', 'type', 'reset', 'fillStorage', 'type', 'reset'] as const)
    await browser.run(action);
  expect([nameOf(browser.shown()), browser.isWarned()]).toEqual(['typed 3', true]);
  await browser.run('makeRoom');
  expect(browser.isWarned()).toBe(false);
  await browser.run('reset');
  expect(browser.shown()).toBe(stub);
});

it('keeps an unsent reset apart from a reset in another clone', async () => {
  const browser = setUp(3, true);
  for (const action of [
    'toggleServer',
    'type',
    'reset',
    'switchClones',
    'type',
    'reset',
    'type',
    'switchClones',
  ] as const)
    await browser.run(action);
  expect(browser.shown()).toBe(stub);
});

it('drops routine versions to make room for an import', async () => {
  const browser = setUp(10, false);
  await browser.run('work', 6);
  await browser.run('fillStorage');
  await browser.run('import', 8);
  expect(nameOf(browser.shown())).toBe('imported 15');
});

it('imports the current code of an export whose protected versions don’t fit, and says so', () => {
  const open = (storage = memoryStorage()) => createProgressStore(createVersionedStore(storage));
  const full = open();
  for (const letter of 'abcde')
    full.save(subject, { [path]: stub }, { [path]: letter.repeat(10_000) }, { label: 'before-reset' });
  const empty = open(storageWithQuota(25_000));
  expect(empty.importProgress(JSON.stringify(full.exportProgress())).message).toContain('no room for 3');
  expect(empty.newest(subject)?.files).toEqual(full.newest(subject)?.files);
});

it('treats edits in two tabs by turns as routine', async () => {
  const { storages, deliver } = simulateSharedTabStorage(2);
  const tabs = storages.map((each) =>
    createDraft(createProgressStore(createVersionedStore(each)), subject, { [path]: stub }),
  );
  for (let turn = 0; turn < 60; turn++) {
    tabs[turn % 2]!.type(path, `turn ${turn}`);
    await pause();
    deliver();
  }
  expect(tabs[0]!.history()).toHaveLength(24);
});
