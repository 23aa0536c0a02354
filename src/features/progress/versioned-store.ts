import { withCurrentFileNames } from './renamed-files.ts';
import { memoryStorage, type Storage } from './storage.ts';

export interface Entry<T> {
  readonly key: string;
  /** When it was written, in milliseconds since 1970. */
  readonly at: number;
  readonly value: T;
}

/** Accepts a value of the right shape, and refuses what a dying tab left of one. */
export type Accept<T> = (value: unknown) => value is T;

export const journalPrefix = 'lockstep:v2:';
const prefix = journalPrefix;
const openBatch = `${prefix}open:`;

/**
 * Stores values that change over time, each under its own key: `lockstep:v2:<name>@<time>-<writer>`. The one with the
 * latest time is the current value. Nothing is overwritten, so a tab that dies while it writes leaves the previous
 * value intact. Two tabs never write the same key, so neither can delete what the other wrote.
 *
 * The values of a batch are invisible until the batch is committed: if a page dies during an import, nothing has been
 * imported.
 *
 * @param storage undefined if it is forbidden; then values last as long as the page
 */
export function createVersionedStore(storage: Storage | undefined) {
  const kept = storage ?? memoryStorage();
  /** Values that did not fit into the storage. This page can read them, and tries to store them again. */
  const held = new Map<string, string>();
  const parsed = new Map<string, { text: string; value: unknown }>();
  const listeners = new Set<(elsewhere: boolean) => void>();
  let byName: Map<string, string[]> | undefined;
  function tell(elsewhere: boolean) {
    byName = undefined;
    listeners.forEach((listener) => listener(elsewhere));
  }
  kept.onElsewhere?.(() => tell(true));

  function parse(key: string): unknown {
    const text = held.get(key) ?? kept.getItem(key) ?? '';
    const before = parsed.get(key);
    if (before?.text === text) return before.value;
    let value: unknown;
    try {
      value = withCurrentFileNames(split(key).name ?? '', JSON.parse(text));
    } catch {
      value = undefined; // cut off by a dying tab
    }
    parsed.set(key, { text, value });
    return value;
  }

  const keys = () => [...new Set([...kept.keys(), ...held.keys()])].filter((key) => key.startsWith(prefix));

  /** Name → its keys, newest first. */
  function index(): Map<string, string[]> {
    if (byName) return byName;
    const all = keys();
    const open = new Set(
      all.filter((key) => key.startsWith(openBatch)).map((key) => key.slice(openBatch.length)),
    );
    byName = new Map();
    for (const key of all) {
      const { name, writer } = split(key);
      if (name === undefined || open.has(writer)) continue;
      const ofName = byName.get(name) ?? byName.set(name, []).get(name)!;
      ofName.push(key);
    }
    for (const ofName of byName.values())
      ofName.sort((a, b) => split(b).at - split(a).at || (a < b ? 1 : -1));
    return byName;
  }

  function entry<T>(key: string, accept: Accept<T>): Entry<T>[] {
    const value = parse(key);
    return accept(value) ? [{ key, at: split(key).at, value }] : [];
  }

  return {
    forbidden: storage === undefined,
    /** True while values are kept in memory because storage is full. */
    full: () => held.size > 0,

    /** A text without a history, such as a preference. If it cannot be stored, it is forgotten. */
    readPlain: (name: string): string | null => kept.getItem(prefix + name),
    writePlain(name: string, text: string): void {
      try {
        kept.setItem(prefix + name, text);
      } catch {
        // No message: only the learner's own text is worth one.
      }
    },

    /** The names in use that begin with this text. */
    names: (begin: string): string[] => [...index().keys()].filter((name) => name.startsWith(begin)),

    /** The current value: the latest one that is complete. */
    newest<T>(name: string, accept: Accept<T>): Entry<T> | undefined {
      for (const key of index().get(name) ?? []) {
        const [found] = entry(key, accept);
        if (found) return found;
      }
      return undefined;
    },

    /** Every complete value, oldest first. */
    read: <T>(name: string, accept: Accept<T>): Entry<T>[] =>
      (index().get(name) ?? []).flatMap((key) => entry(key, accept)).reverse(),

    /** Discards the index of keys, and reads them again. */
    refresh: (): void => void (byName = undefined),

    /** The keys of a name whose values were cut off, and can never be read. */
    torn: (name: string): string[] => (index().get(name) ?? []).filter((key) => parse(key) === undefined),

    /** Notifies the listeners in this tab of a change. */
    tell: () => tell(false),

    /** @throws when there is no space for it */
    put(name: string, at: number, writer: string, value: unknown): void {
      const key = freeKey(name, at, writer);
      kept.setItem(key, JSON.stringify(value));
      byName = undefined;
    },

    /** Keeps a value in this page only. */
    hold(name: string, at: number, writer: string, value: unknown): void {
      held.set(freeKey(name, at, writer), JSON.stringify(value));
      byName = undefined;
    },

    /** Stores the values kept in memory, as far as there is space now. */
    release(): void {
      for (const [key, text] of held) {
        try {
          kept.setItem(key, text);
        } catch {
          return;
        }
        held.delete(key);
      }
    },

    /** @returns the removed text, for `restore` */
    remove(key: string): string {
      const text = held.get(key) ?? kept.getItem(key) ?? '';
      byName = undefined;
      held.delete(key);
      parsed.delete(key);
      kept.removeItem(key);
      return text;
    },

    restore(key: string, text: string): void {
      byName = undefined;
      try {
        kept.setItem(key, text);
      } catch {
        held.set(key, text);
      }
    },

    /** Hides what this batch writes until `commit`. @throws when there is no space for the mark */
    begin: (batch: string, at: number): void => kept.setItem(openBatch + batch, String(at)),

    commit(batch: string): void {
      kept.removeItem(openBatch + batch);
      tell(false);
    },

    /** Removes what a batch has written. */
    rollBack,

    /** Removes what batches wrote that began before this time and never ended. */
    rollBackAbandoned(before: number): void {
      for (const mark of keys().filter((key) => key.startsWith(openBatch)))
        if (!(Number(kept.getItem(mark)) >= before)) rollBack(mark.slice(openBatch.length));
    },

    /** @returns a function that unsubscribes */
    subscribe(listener: (elsewhere: boolean) => void): () => void {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };

  function rollBack(batch: string): void {
    for (const key of keys()) if (split(key).writer === batch) kept.removeItem(key);
    kept.removeItem(openBatch + batch);
    byName = undefined;
  }

  function freeKey(name: string, at: number, writer: string): string {
    for (let key = `${prefix}${name}@${at.toString(36)}-${writer}`; ; key += '+') {
      if (!held.has(key) && kept.getItem(key) === null) return key;
    }
  }
}

export type VersionedStore = ReturnType<typeof createVersionedStore>;

function split(key: string): { name?: string; at: number; writer: string } {
  const [, name, at = '0', writer = ''] = /^lockstep:v2:(.+)@([\da-z]+)-([^@]+?)\+*$/s.exec(key) ?? [];
  return { name, at: parseInt(at, 36), writer };
}
