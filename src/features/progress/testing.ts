import { memoryStorage, type KeyValueStorage } from './storage.ts';

/**
 * Simulates localStorage that several tabs share. A tab is notified of another tab's writes only when
 * `deliver` is called.
 */
export function simulateSharedTabStorage(count: number, items: KeyValueStorage = memoryStorage()) {
  const listeners: (() => void)[][] = Array.from({ length: count }, () => []);
  const waiting = new Set<number>();
  const tab = (tabIndex: number): KeyValueStorage => {
    const changed = () => listeners.forEach((_, other) => other !== tabIndex && waiting.add(other));
    return {
      ...items,
      setItem(key, value) {
        items.setItem(key, value);
        changed();
      },
      removeItem(key) {
        items.removeItem(key);
        changed();
      },
      onExternalChange: (listener) => void listeners[tabIndex]!.push(listener),
    };
  };
  return {
    storages: Array.from({ length: count }, (_, tabIndex) => tab(tabIndex)),
    deliver() {
      while (waiting.size > 0) {
        const [next] = waiting;
        waiting.delete(next!);
        listeners[next!]!.forEach((listener) => listener());
      }
    },
  };
}

/**
 * Simulates the copy of localStorage that each of a browser's processes has. A window sees another's write only after
 * `lagMs`, and the later of two writes to one key wins in all of them.
 */
export function simulateLaggingStorage(count: number, lagMs: number): KeyValueStorage[] {
  const windows = Array.from({ length: count }, () => ({
    items: memoryStorage(),
    writtenAt: new Map<string, number>(),
    listeners: [] as (() => void)[],
  }));
  let writes = 0;
  return windows.map((own) => {
    function write(key: string, value?: string) {
      const at = ++writes;
      function applyIn({ items, writtenAt, listeners }: typeof own) {
        if (at < (writtenAt.get(key) ?? 0)) return;
        writtenAt.set(key, at);
        if (value === undefined) items.removeItem(key);
        else items.setItem(key, value);
        if (items !== own.items) listeners.forEach((listener) => listener());
      }
      applyIn(own);
      for (const other of windows) if (other !== own) setTimeout(applyIn, lagMs, other);
    }
    return {
      ...own.items,
      setItem: write,
      removeItem: write,
      onExternalChange: (listener) => void own.listeners.push(listener),
    };
  });
}

/** A storage with a quota, in characters. */
export function storageWithQuota(
  quota: number,
  initial: Readonly<Record<string, string>> = {},
): KeyValueStorage {
  const items = memoryStorage(initial);
  const used = () => items.keys().reduce((sum, key) => sum + key.length + items.getItem(key)!.length, 0);
  return {
    ...items,
    setItem(key, value) {
      const before = items.getItem(key);
      items.setItem(key, value);
      if (used() <= quota) return;
      if (before === null) items.removeItem(key);
      else items.setItem(key, before);
      throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
    },
  };
}

export const storageContents = (storage: KeyValueStorage): Record<string, string> =>
  Object.fromEntries(storage.keys().map((key) => [key, storage.getItem(key)!]));
