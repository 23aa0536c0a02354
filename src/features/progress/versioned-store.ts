import { memoryStorage, type KeyValueStorage } from './storage.ts';

export interface VersionedEntry<T> {
  readonly key: string;
  /** When it was written, in milliseconds since 1970. */
  readonly at: number;
  readonly value: T;
}

/** A type guard that rejects malformed or partially written values. */
export type StoredValueGuard<T> = (value: unknown) => value is T;

export const storeKeyPrefix = 'lockstep:v2:';
const prefix = storeKeyPrefix;
const openBatch = `${prefix}open:`;

/**
 * A multi-version key-value store on top of localStorage. Each value has its own key,
 * `lockstep:v2:<name>@<time>-<writer>`, and the latest is the current one. A new value never overwrites another, so a
 * failed write leaves the previous value intact, and two tabs can't overwrite each other.
 *
 * A batch's values are invisible until it's committed, which makes imports atomic.
 *
 * @param storage undefined if it's blocked; values then last as long as the page
 */
export function createVersionedStore(storage: KeyValueStorage | undefined) {
  const backend = storage ?? memoryStorage();
  /** Values that did not fit into the storage. This page can read them, and tries to store them again. */
  const held = new Map<string, string>();
  const parsed = new Map<string, { text: string; value: unknown }>();
  const listeners = new Set<(isFromOtherTab: boolean) => void>();
  let byName: Map<string, string[]> | undefined;
  function notify(isFromOtherTab: boolean) {
    byName = undefined;
    listeners.forEach((listener) => listener(isFromOtherTab));
  }
  backend.onExternalChange?.(() => notify(true));

  const textOf = (key: string) => held.get(key) ?? backend.getItem(key) ?? '';

  function parse(key: string): unknown {
    const text = textOf(key);
    const before = parsed.get(key);
    if (before?.text === text) return before.value;
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch {
      value = undefined; // A torn write.
    }
    parsed.set(key, { text, value });
    return value;
  }

  const keys = () =>
    [...new Set([...backend.keys(), ...held.keys()])].filter((key) => key.startsWith(prefix));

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
      const group = byName.get(name) ?? byName.set(name, []).get(name)!;
      group.push(key);
    }
    for (const group of byName.values()) group.sort((a, b) => split(b).at - split(a).at || (a < b ? 1 : -1));
    return byName;
  }

  function entry<T>(key: string, accept: StoredValueGuard<T>): VersionedEntry<T>[] {
    const value = parse(key);
    return accept(value) ? [{ key, at: split(key).at, value }] : [];
  }

  return {
    forbidden: storage === undefined,
    /** The names of the values that are kept in memory because storage is full. */
    heldNames: (): string[] => [...new Set([...held.keys()].map((key) => split(key).name!))],
    /** Whether a value, or its last update, is only in memory. */
    isHeld: (key: string): boolean => held.has(key),
    /** Whether a value will outlast the page, with or without its last update. */
    isStored: (key: string): boolean => !held.has(key) || backend.getItem(key) !== null,

    /** Reads an unversioned value, such as a preference. Writes of these fail silently. */
    readPlain: (name: string): string | null => backend.getItem(prefix + name),
    writePlain(name: string, text: string): void {
      try {
        backend.setItem(prefix + name, text);
      } catch {
        // Only a failure to save the learner's code is worth a warning.
      }
    },

    /** The names in use that have this prefix. */
    names: (begin: string): string[] => [...index().keys()].filter((name) => name.startsWith(begin)),

    /** The current value: the latest one that is complete. */
    newest<T>(name: string, accept: StoredValueGuard<T>): VersionedEntry<T> | undefined {
      for (const key of index().get(name) ?? []) {
        const [found] = entry(key, accept);
        if (found) return found;
      }
      return undefined;
    },

    /** Every complete value, oldest first. */
    read: <T>(name: string, accept: StoredValueGuard<T>): VersionedEntry<T>[] =>
      (index().get(name) ?? []).flatMap((key) => entry(key, accept)).reverse(),

    /** Discards the index of keys, and reads them again. */
    refresh: (): void => void (byName = undefined),

    /** The stored text of a name's values that were partially written, or that `accept` rejects. */
    rejected: <T>(name: string, accept: StoredValueGuard<T>): { key: string; text: string }[] =>
      (index().get(name) ?? [])
        .filter((key) => !accept(parse(key)))
        .map((key) => ({ key, text: textOf(key) })),

    /** Notifies the listeners in this tab of a change. */
    notify: () => notify(false),

    /** @throws if storage is full */
    put(name: string, at: number, writer: string, value: unknown): void {
      const key = freeKey(name, at, writer);
      backend.setItem(key, JSON.stringify(value));
      byName = undefined;
    },

    /** Keeps a value in memory only. */
    hold(name: string, at: number, writer: string, value: unknown): void {
      held.set(freeKey(name, at, writer), JSON.stringify(value));
      byName = undefined;
    },

    /**
     * Changes a value in place, which needs no room for a second copy.
     *
     * @throws if storage is full
     */
    update(key: string, value: unknown): void {
      backend.setItem(key, JSON.stringify(value));
      held.delete(key);
    },

    /** Changes a value in memory only. */
    holdUpdate: (key: string, value: unknown): void => void held.set(key, JSON.stringify(value)),

    /** Moves values from memory to storage, newest first, as far as they fit. */
    release(): void {
      for (const [key, text] of [...held].reverse()) {
        try {
          backend.setItem(key, text);
          held.delete(key);
        } catch {
          // A smaller one can still fit.
        }
      }
    },

    /** @returns the removed text, for `restore` */
    remove(key: string): string {
      const text = textOf(key);
      byName = undefined;
      held.delete(key);
      parsed.delete(key);
      backend.removeItem(key);
      return text;
    },

    restore(key: string, text: string): void {
      byName = undefined;
      try {
        backend.setItem(key, text);
      } catch {
        held.set(key, text);
      }
    },

    /**
     * Hides what this batch writes until `commit`.
     *
     * @throws if storage is full
     */
    begin: (batch: string, at: number): void => backend.setItem(openBatch + batch, String(at)),

    commit(batch: string): void {
      backend.removeItem(openBatch + batch);
      notify(false);
    },

    /** Removes what a batch has written. */
    rollBack,

    /** Rolls back the uncommitted batches that began before this time. */
    rollBackAbandoned(before: number): void {
      for (const mark of keys().filter((key) => key.startsWith(openBatch)))
        if (!(Number(backend.getItem(mark)) >= before)) rollBack(mark.slice(openBatch.length));
    },

    /** @returns a function that unsubscribes */
    subscribe(listener: (isFromOtherTab: boolean) => void): () => void {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };

  function rollBack(batch: string): void {
    for (const key of keys()) if (split(key).writer === batch) backend.removeItem(key);
    backend.removeItem(openBatch + batch);
    byName = undefined;
  }

  function freeKey(name: string, at: number, writer: string): string {
    for (let key = `${prefix}${name}@${at.toString(36)}-${writer}`; ; key += '+') {
      if (!held.has(key) && backend.getItem(key) === null) return key;
    }
  }
}

export type VersionedStore = ReturnType<typeof createVersionedStore>;

function split(key: string): { name?: string; at: number; writer: string } {
  const [, name, at = '0', writer = ''] = /^lockstep:v2:(.+)@([\da-z]+)-([^@]+?)\+*$/s.exec(key) ?? [];
  return { name, at: parseInt(at, 36), writer };
}
