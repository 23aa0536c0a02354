/** Where the learner's work is stored: localStorage in a browser, or a Map in tests. */
export interface KeyValueStorage {
  getItem(key: string): string | null;
  /** @throws if storage is full or blocked */
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
  /** Keys in use. */
  keys(): string[];
  /** Calls the listener when another tab has changed one of our keys. */
  onExternalChange?(listener: () => void): void;
}

/** Keeps everything in memory: for tests, and for a browser that forbids storage. */
export function memoryStorage(initial: Readonly<Record<string, string>> = {}): KeyValueStorage {
  const items = new Map(Object.entries(initial));
  return {
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
    keys: () => [...items.keys()],
  };
}

/**
 * localStorage, or undefined if it's unavailable or blocked. A full storage is still returned, because it can
 * be read.
 */
export function browserStorage(): KeyValueStorage | undefined {
  try {
    const { localStorage } = globalThis as { localStorage?: globalThis.Storage };
    if (!localStorage) return undefined;
    localStorage.getItem('lockstep');
    return {
      getItem: (key) => localStorage.getItem(key),
      setItem: (key, value) => localStorage.setItem(key, value),
      removeItem: (key) => localStorage.removeItem(key),
      keys: () => Object.keys(localStorage),
      onExternalChange: (listener) =>
        addEventListener('storage', ({ key }) => {
          if (key === null || key.startsWith('lockstep:')) listener();
        }),
    };
  } catch {
    return undefined;
  }
}
