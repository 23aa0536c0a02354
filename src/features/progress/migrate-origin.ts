import { createVersionedStore, journalPrefix, type VersionedStore } from './versioned-store.ts';
import { createProgress } from './progress.ts';
import { memoryStorage, type Storage } from './storage.ts';

/** Where the work arrives that was stored under another name of this machine. */
export const bringPath = '/__lockstep-bring';

export interface Brought {
  /** The page that the learner wanted: its path, with the hash. */
  readonly path: string;
  /** What the browser has stored under the other name. */
  readonly items: Readonly<Record<string, string>>;
}

/** All that is stored there; undefined if it has none of the learner's work, which is what has a time. */
export function itemsToBring(storage: Storage | undefined): Brought['items'] | undefined {
  const keys = (storage?.keys() ?? []).filter((key) => key.startsWith(journalPrefix));
  if (!keys.some(isWork)) return undefined;
  return Object.fromEntries(keys.map((key) => [key, storage!.getItem(key)!]));
}

const isWork = (key: string): boolean => key.includes('@');

/**
 * Merges the work as an exported file, so bringing it again changes nothing. Settings, and what was known of the files on the disk, come
 * along where there are none.
 *
 * @returns the file, if it could not be imported, and why
 */
export function bring({ items }: Brought, into: VersionedStore): { file: string; why: string } | undefined {
  const there = createProgress(createVersionedStore(memoryStorage(items)));
  const file = JSON.stringify(there.exportProgress());
  const { kind, sentence } = createProgress(into).importProgress(file);
  if (kind === 'refused') return { file, why: sentence };
  for (const [key, text] of Object.entries(items)) {
    const name = key.slice(journalPrefix.length);
    if (!isWork(key) && into.readPlain(name) === null) into.writePlain(name, text);
  }
  return undefined;
}
