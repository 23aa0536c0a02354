import fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { typingPauseMs, pullFile, startFileSync, type FileSyncState } from './file-sync.ts';
import { createDraft } from './editor-draft.ts';
import { createVersionedStore } from './versioned-store.ts';
import { createProgressStore } from './progress-store.ts';
import { memoryStorage, type KeyValueStorage } from './storage.ts';
import { simulateLaggingStorage, storageWithQuota } from './testing.ts';
import { FileBusyError } from './file-sync-client.ts';
import { contentFingerprint } from './file-record.ts';

const stub = { '/b.ts': 'stub' };

/**
 * A page with an editor, and a file, connected by a slow, unreliable network.
 *
 * @param idleStorage that of a second window, which has the lock at first
 */
function setUp({
  file = 'stub' as string | undefined,
  storage = memoryStorage(),
  modifiedAt = 0,
  idleStorage = undefined as KeyValueStorage | undefined,
} = {}) {
  const listeners = new Set<() => void>();
  const world = {
    file,
    /** The one-way network delay, in milliseconds. */
    delay: 0,
    up: true,
    states: [] as FileSyncState[],
    /** The texts that the page has written. */
    writes: [] as string[],
    /** The largest number of concurrent requests from one page. */
    mostInFlight: 0,
    /** Called with the text that a write from the page replaces. */
    onReplace: (_text: string | undefined) => {},
    state: () => world.states.at(-1)?.kind,
    /** The text in the editor. */
    page: () => draft.files()['/b.ts']!,
    notice: () => draft.state().notice,
    history: () => draft.history().map(({ files }) => files['/b.ts']!),
    type: (text: string) => draft.type('/b.ts', text),
    /** Another program saves the file, or deletes it. */
    save(text: string | undefined) {
      world.file = text;
      if (world.up) listeners.forEach((listener) => listener());
    },
    /** Starts or stops the server. */
    serve(up: boolean) {
      world.up = up;
      listeners.forEach((listener) => listener());
    },
    wait: (ms: number) => vi.advanceTimersByTimeAsync(ms),
    close() {
      close();
      idle?.takeLock();
    },
    async reload() {
      world.close();
      await world.wait(0);
      ({ draft, close, takeLock } = open(storage));
      if (!idle) takeLock();
    },
    reloadIdle() {
      if (!idle) return;
      idle.close();
      takeLock();
      idle = open(idleStorage!);
    },
    /** The idle window runs the tests on the text that it shows, and they pass. */
    passInIdle: () => idle?.draft.mark(idle.draft.files(), Date.now(), { label: 'solved' }),
  };

  function open(storage: KeyValueStorage) {
    const store = createVersionedStore({
      ...storage,
      onExternalChange: (listener) => storage.onExternalChange?.(() => isOpen && listener()),
    });
    const draft = createDraft(createProgressStore(store, { clone: 'here' }), 'exercise:a/b', stub);
    let inFlight = 0;
    let isOpen = true;
    async function travel<T>(task: () => T, slowness = 1, outlivesPage = false): Promise<T> {
      if (!outlivesPage) world.mostInFlight = Math.max(world.mostInFlight, ++inFlight);
      try {
        if (world.delay) await new Promise((resolve) => setTimeout(resolve, world.delay * slowness));
        if (!isOpen && !outlivesPage) return await new Promise(() => {}); // The browser canceled it.
        if (!world.up) throw new Error('Nobody answers.');
        const response = task();
        if (world.delay) await new Promise((resolve) => setTimeout(resolve, world.delay));
        if (!isOpen) return await new Promise(() => {}); // Nothing runs in a closed page.
        if (!world.up) throw new Error('The answer was lost.');
        return response;
      } finally {
        if (!outlivesPage) inFlight--;
      }
    }
    function replace(text: string, mayReplace: (text: string | undefined) => boolean) {
      if (world.file === text) return true;
      if (!mayReplace(world.file)) return false;
      world.onReplace(world.file);
      world.file = text;
      world.writes.push(text);
      setTimeout(() => world.save(world.file), 200);
      return true;
    }
    let leave: (() => Promise<void>) | undefined;
    const start = () =>
      startFileSync({
        id: 'a/b',
        stub: 'stub',
        store,
        clone: 'here',
        onState: (state) => world.states.push(state),
        disk: {
          read: () => travel(() => ({ code: world.file, modifiedAt })),
          write: (_id, text, before) => travel(() => replace(text, (now) => now === before), 3),
          writeLast: (_id, text, seen) =>
            travel(() => replace(text, (now) => seen.includes(contentFingerprint(now))), 1, true),
          subscribe(_id, listener) {
            listeners.add(listener);
            listener();
            return () => void listeners.delete(listener);
          },
        },
      });
    return {
      draft,
      takeLock: () => void (leave ??= start()),
      close() {
        draft.close();
        void leave?.();
        isOpen = false;
      },
    };
  }
  let { draft, close, takeLock } = open(storage);
  let idle = idleStorage && open(idleStorage);
  (idle?.takeLock ?? takeLock)();
  return Object.assign(world, { flush: () => draft.flush(), storage });
}

function setUpTwoWindows(lagMs: number) {
  const [storage, idleStorage] = simulateLaggingStorage(2, lagMs);
  return setUp({ storage, idleStorage });
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('the file', () => {
  it('is what the page opens with, and a stub that nobody touched stays as it is', async () => {
    const world = setUp({ file: 'written in an editor' });
    await world.wait(0);
    expect([world.page(), world.state()]).toEqual(['written in an editor', 'changed']);
    const untouched = setUp();
    await untouched.wait(5_000);
    expect([untouched.page(), untouched.history(), untouched.writes]).toEqual(['stub', [], []]);
  });

  it('gets what is typed, one request after the other', async () => {
    const world = setUp();
    world.delay = 300;
    await world.wait(1_000);
    for (const text of ['o', 'on', 'one', 'one, two']) {
      world.type(text);
      await world.wait(400);
    }
    await world.wait(5_000);
    expect([world.file, world.state(), world.mostInFlight]).toEqual(['one, two', 'saved', 1]);
    expect(world.states).toContainEqual({ kind: 'saving' });
  });

  it('that another program saves appears in the page, and the text before it is in the history', async () => {
    const world = setUp();
    await world.wait(0);
    world.type('mine');
    await world.wait(1_000);
    for (const text of ['theirs', 'theirs, saved again']) {
      world.save(text);
      await world.wait(1_000);
      expect([world.page(), world.file, world.state()]).toEqual([text, text, 'changed']);
    }
    expect(world.history()).toEqual(['stub', 'mine', 'theirs, saved again']);
  });

  it('gets the last key before the page closes, even while a request is in flight', async () => {
    for (const sinceLastSave of [0, 50, 250, 400, 700]) {
      const world = setUp();
      world.delay = 100;
      await world.wait(1_000);
      world.type('first');
      await world.wait(sinceLastSave);
      world.type('first, and the last key');
      world.close();
      await world.wait(5_000);
      expect(world.file, `${sinceLastSave} ms`).toBe('first, and the last key');
    }
  });

  it('that another program saves in the middle of a word waits until the word is whole', async () => {
    const world = setUp();
    await world.wait(1_000);
    for (let letters = 1; letters <= 20; letters++) {
      world.type('abcdefghijklmnopqrst'.slice(0, letters));
      await world.wait(200);
      if (letters === 8) world.save('theirs');
    }
    expect(world.page()).toBe('abcdefghijklmnopqrst');
    await world.wait(typingPauseMs);
    expect([world.page(), world.file, world.state()]).toEqual(['theirs', 'theirs', 'conflict']);
    expect(world.history()).toContain('abcdefghijklmnopqrst');
    expect(world.notice()).toEqual({ kind: 'file', before: { '/b.ts': 'abcdefghijklmnopqrst' } });
    world.save('theirs, saved again');
    await world.wait(1_000);
    world.type('theirs, saved again, and typed in');
    expect(world.notice()?.kind).toBe('file');
  });

  it('that was reset to the stub is the stub in the page', async () => {
    const world = setUp();
    world.type('mine');
    await world.wait(1_000);
    world.save('stub');
    await world.wait(1_000);
    expect([world.page(), world.file, world.history()]).toEqual(['stub', 'stub', ['mine', 'stub']]);
  });

  it('that was deleted is created again by the next change, not earlier', async () => {
    const world = setUp();
    world.type('mine');
    await world.wait(1_000);
    world.save(undefined);
    await world.wait(5_000);
    await world.reload();
    await world.wait(5_000);
    expect([world.page(), world.file, world.state()]).toEqual(['mine', undefined, 'missing']);
    world.type('more');
    await world.wait(1_000);
    expect([world.file, world.state()]).toEqual(['more', 'saved']);
  });

  it('that an editor empties before it writes it costs no text', async () => {
    const world = setUp();
    world.type('mine');
    await world.wait(1_000);
    world.save('');
    await world.wait(10);
    world.save('theirs');
    await world.wait(1_000);
    expect([world.page(), world.history()]).toEqual(['theirs', ['stub', 'mine', 'theirs']]);
  });
});

it('saves without another edit once another program closes the file, and warns until then', async () => {
  const world = setUp();
  world.onReplace = () => {
    throw new FileBusyError('It is open.');
  };
  world.type('mine');
  await world.wait(5_000);
  world.states.length = 0;
  await world.wait(60_000);
  expect(new Set(world.states.map(({ kind }) => kind))).toEqual(new Set(['lost']));
  world.onReplace = () => {};
  await world.wait(2_000);
  expect([world.file, world.state()]).toEqual(['mine', 'saved']);
});

describe('while the server is down', () => {
  /** The learner typed while the server was down, and reloaded the page. */
  async function typedOffline() {
    const world = setUp();
    world.type('old');
    await world.wait(1_000);
    world.serve(false);
    world.type('typed alone');
    await world.wait(5_000);
    expect(world.states.at(-1)).toEqual({ kind: 'lost', reason: 'Nobody answers.' });
    await world.reload();
    await world.wait(1_000);
    expect([world.page(), world.file]).toEqual(['typed alone', 'old']);
    return world;
  }

  it('the browser keeps what is typed, and sends it later', async () => {
    const world = await typedOffline();
    world.serve(true);
    await world.wait(1_000);
    expect([world.page(), world.file, world.state()]).toEqual(['typed alone', 'typed alone', 'saved']);
  });

  it('a file may change too: then its text is the current one, and the other is in the history', async () => {
    const world = await typedOffline();
    world.save('theirs');
    world.serve(true);
    await world.wait(1_000);
    expect([world.page(), world.file, world.state()]).toEqual(['theirs', 'theirs', 'conflict']);
    expect(world.history()).toContain('typed alone');
  });
});

it('recognizes a text that it sent before a reload, and that arrives after it', async () => {
  const world = setUp();
  world.delay = 100;
  await world.wait(1_000);
  world.type('sent before');
  await world.reload();
  await world.wait(150);
  world.type('typed after');
  world.flush();
  await world.wait(2_000);
  expect([world.page(), world.file]).toEqual(['typed after', 'typed after']);
});

it('treats both kinds of line ends as the same', async () => {
  const world = setUp({ file: 'a\nb\n' });
  await world.wait(1_000);
  world.type('a\r\nb\r\n');
  await world.wait(1_000);
  expect([world.state(), world.writes]).toEqual(['saved', []]);
});

it('keeps syncing when the browser’s storage is full', async () => {
  const world = setUp({ storage: storageWithQuota(0) });
  world.delay = 100;
  for (const text of ['one', 'one, two', 'one, two, three', 'one, two, three, four']) {
    world.type(text);
    await world.wait(260);
    expect(world.page()).toBe(text);
  }
  await world.wait(5_000);
  expect(world.file).toBe('one, two, three, four');
});

it('sends work that was imported since the last visit', async () => {
  const world = setUp();
  world.type('old');
  await world.wait(1_000);
  const file = createProgressStore(createVersionedStore(world.storage)).exportProgress();
  const versions = [{ label: 'solved', files: { '/b.ts': 'from the laptop' }, at: Date.now() + 1_000 }];
  const theirs = { ...file, exercises: { 'a/b': { versions } } };
  createProgressStore(createVersionedStore(world.storage), { clone: 'here' }).importProgress(
    JSON.stringify(theirs),
  );
  await world.reload();
  await world.wait(1_000);
  expect([world.page(), world.file]).toEqual(['from the laptop', 'from the laptop']);
});

describe.each([20, 200, 600])('beside an idle window that sees storage %i ms late', (lagMs) => {
  /** Types without a pause, and calls `interrupt` after the 22nd key. */
  async function typeKeys(interrupt: (world: ReturnType<typeof setUp>) => unknown, keys = 40) {
    const world = setUpTwoWindows(lagMs);
    world.delay = 5;
    await world.wait(1_000);
    for (let key = 1; key <= keys; key++) {
      world.type(`${world.page()}x`);
      await world.wait(70);
      if (key === 22) await interrupt(world);
    }
    await world.wait(5_000);
    return { world, typed: `stub${'x'.repeat(keys)}` };
  }

  it.each<[string, Parameters<typeof typeKeys>[0]]>([
    ['nothing else happens', () => {}],
    ['the idle window closes, and hands over the lock', (world) => world.reloadIdle()],
    ['the tests pass in the idle window', (world) => world.passInIdle()],
    ['the typing window reloads', (world) => world.reload()],
  ])('every key reaches the file if %s', async (_, interrupt) => {
    const { world, typed } = await typeKeys(interrupt);
    expect([world.page(), world.file, world.notice()]).toEqual([typed, typed, undefined]);
    expect(new Set(world.states.map(({ kind }) => kind))).toEqual(new Set(['saving', 'saved']));
  });

  it('the last write of a window that closes with the lock isn’t taken for another program’s', async () => {
    const { world } = await typeKeys((world) => world.reloadIdle());
    for (let key = 0; key < 20; key++) {
      await world.wait(70);
      world.type(`${world.page()}y`);
    }
    world.close();
    await world.wait(5_000);
    expect(world.file).toBe(world.page());
    expect(new Set(world.states.map(({ kind }) => kind))).toEqual(new Set(['saving', 'saved']));
  });

  it('a minute of typing without a server reaches the file later', async () => {
    const { world, typed } = await typeKeys((world) => world.serve(false), 850);
    world.serve(true);
    await world.wait(5_000);
    expect([world.page(), world.file]).toEqual([typed, typed]);
  });

  it.each(['theirs', 'stub'])('another program still wins if it writes “%s”', async (text) => {
    const { world, typed } = await typeKeys((world) => world.save(text));
    expect([world.page(), world.file]).toEqual([text, text]);
    expect(world.history()).toContain(typed);
  });
});

describe('a key that’s stored between any two writes of an idle window', () => {
  type World = ReturnType<typeof setUp>;

  /** Runs a scenario once for each of the idle window's writes to storage, and types “!” right after that write. */
  async function* typeAfterEachWrite(scenario: (world: World) => Promise<unknown>) {
    for (let write = 1; ; write++) {
      const world = setUpTwoWindows(1);
      await world.wait(1_000);
      let writesSeen = 0;
      let typed: string | undefined;
      world.storage.onExternalChange!(() => {
        if (++writesSeen !== write) return;
        world.type((typed = `${world.page()}!`));
        world.flush();
      });
      await scenario(world);
      await world.wait(5_000);
      if (typed === undefined) return expect(write).toBeGreaterThan(2);
      yield { world, typed };
    }
  }

  it('reaches the file, if that window is saving earlier keys', async () => {
    for await (const { world } of typeAfterEachWrite(async (world) => {
      // Each response arrives after the next key was stored.
      world.delay = 100;
      for (const key of 'abc') {
        world.type(world.page() + key);
        await world.wait(300);
      }
    })) {
      expect([...world.page()].sort()).toEqual([...'stubabc!'].sort());
      expect([world.file, world.notice()]).toEqual([world.page(), undefined]);
    }
  });

  it('stays in the history, if that window is loading another program’s text', async () => {
    for await (const { world, typed } of typeAfterEachWrite(async (world) => {
      world.serve(false);
      world.type('mine');
      await world.wait(1_000);
      world.save('theirs');
      world.serve(true);
    })) {
      const expected = typed === 'theirs!' ? typed : 'theirs';
      expect([world.page(), world.file]).toEqual([expected, expected]);
      expect(world.history()).toEqual(expect.arrayContaining(['mine', typed]));
    }
  });
});

describe('any sequence of edits, outages and reloads', () => {
  const acts = [
    'type',
    'type',
    'type',
    'save',
    'save',
    'remove',
    'down',
    'up',
    'reload',
    'reloadIdle',
    'wait',
  ] as const;
  const script = fc.array(fc.tuple(fc.constantFrom(...acts), fc.nat(900)), { maxLength: 40 });

  /** How late a second window sees storage, if there is one. */
  const lag = fc.option(fc.nat(400), { freq: 2 });

  it('loses no text on either side, and both sides end up the same', async () => {
    await fc.assert(
      fc.asyncProperty(script, fc.nat(400), lag, async (script, delay, lagMs) => {
        const world = lagMs === null ? setUp() : setUpTwoWindows(lagMs);
        world.delay = delay;
        const lost: (string | undefined)[] = [];
        world.onReplace = (text) => {
          const isKept = text === undefined || text === 'stub' || world.history().includes(text);
          if (!isKept && !world.writes.includes(text)) lost.push(text);
        };
        let typed: string | undefined;
        const isAlone = script.every(([act]) => act !== 'save');
        for (const [index, [act, ms]] of script.entries()) {
          if (act === 'type') world.type((typed = `typed ${index}`));
          else if (act === 'save') world.save(`saved ${index}`);
          else if (act === 'remove') world.save(undefined);
          else if (act === 'down' || act === 'up') world.serve(act === 'up');
          else if (act === 'reload') await world.reload();
          else if (act === 'reloadIdle') world.reloadIdle();
          await world.wait(ms);
          if (typed === undefined) continue;
          if (isAlone) expect(world.page()).toBe(typed);
          else expect([world.page(), ...world.history()]).toContain(typed);
        }
        world.serve(true);
        await world.wait(20_000);
        expect(lost, 'what another program saved').toEqual([]);
        expect(world.mostInFlight, 'concurrent requests').toBeLessThanOrEqual(1);
        if (world.file === undefined) expect(world.state()).toBe('missing');
        else expect(world.page()).toBe(world.file);
        if (isAlone && world.file !== undefined) expect(world.file, 'the final file').toBe(typed ?? 'stub');
      }),
      { numRuns: 300 },
    );
  });
});

describe('code that was written without file sync', () => {
  const writeHosted = (storage: ReturnType<typeof memoryStorage>, text: string) =>
    createProgressStore(createVersionedStore(storage)).save(
      'exercise:a/b',
      stub,
      { '/b.ts': text },
      { label: 'edited' },
    );
  async function openWith(storage: ReturnType<typeof memoryStorage>, file: string, modifiedAt = 0) {
    const world = setUp({ file, storage, modifiedAt });
    await world.wait(5_000);
    world.close();
    await world.wait(5_000);
    return [world.page(), world.file];
  }

  it('is written to the untouched stub, once', async () => {
    const storage = memoryStorage();
    writeHosted(storage, 'hosted');
    expect(await openWith(storage, 'stub')).toEqual(['hosted', 'hosted']);
    expect(await openWith(storage, 'stub')).toEqual(['stub', 'stub']);
  });

  it.each([
    ['an edited file', 'edited', 0],
    ['a stub that was reset or cloned later', 'stub', 1_000],
  ])('loses to %s', async (_, file, delay) => {
    const storage = memoryStorage();
    writeHosted(storage, 'hosted');
    expect(await openWith(storage, file, Date.now() + delay)).toEqual([file, file]);
  });

  it('loses to the stub if it continues code from a file, or has been seen in one', async () => {
    const [continued, seen] = [memoryStorage(), memoryStorage()];
    await openWith(continued, 'in a file');
    writeHosted(continued, 'in a file, and continued');
    writeHosted(seen, 'copied');
    await openWith(seen, 'copied');
    for (const storage of [continued, seen])
      expect(await openWith(storage, 'stub')).toEqual(['stub', 'stub']);
  });
});

describe('pulling a file without its exercise page', () => {
  function setUpPull() {
    const store = createVersionedStore(memoryStorage());
    const progress = createProgressStore(store, { clone: 'here' });
    return {
      progress,
      pull: (read: () => string | undefined) =>
        pullFile({
          id: 'a/b',
          stub: 'stub',
          store,
          clone: 'here',
          disk: { read: async () => ({ code: read(), modifiedAt: 1_000 }) },
        }),
      type: (text: string) => progress.save('exercise:a/b', stub, { '/b.ts': text }, { label: 'edited' }),
      history: () => progress.history('exercise:a/b').map(({ files }) => files['/b.ts']),
    };
  }

  it('stores nothing for a stub or a missing file', async () => {
    const { pull, history } = setUpPull();
    await pull(() => 'stub');
    await pull(() => undefined);
    expect(history()).toEqual([]);
  });

  it('follows the file, also back to the stub, and keeps the browser’s version in the history', async () => {
    const { pull, type, history } = setUpPull();
    type('typed');
    await pull(() => 'saved');
    expect(history()).toEqual(['stub', 'typed', 'saved']);
    await pull(() => 'stub');
    expect(history()).toEqual(['typed', 'saved', 'stub']);
  });

  it('dates the version by the file, and protects it when the file becomes the stub', async () => {
    const { pull, progress } = setUpPull();
    await pull(() => 'saved');
    await pull(() => 'stub');
    expect(progress.history('exercise:a/b')[0]).toMatchObject({ at: 1_000, protected: true });
  });

  it('keeps an edit that hasn’t reached the file', async () => {
    const { pull, type, history } = setUpPull();
    await pull(() => 'saved');
    type('typed');
    await pull(() => 'saved');
    expect(history().at(-1)).toBe('typed');
  });

  it('ignores a response that the exercise page has overtaken', async () => {
    const { pull, type, history } = setUpPull();
    await pull(() => {
      type('second');
      return 'first';
    });
    expect(history().at(-1)).toBe('second');
  });
});
