import { createVersionedStore, storeKeyPrefix, type VersionedStore } from './versioned-store.ts';
import { createProgressStore } from './progress-store.ts';
import { memoryStorage, type KeyValueStorage } from './storage.ts';

/** The endpoint that receives work stored under another origin of this machine, such as 127.0.0.1. */
export const originMigrationEndpoint = '/__lockstep-bring';

export interface MigrationPayload {
  /** The path and hash of the page that the learner requested. */
  readonly path: string;
  /** The other origin's storage items. */
  readonly items: Readonly<Record<string, string>>;
}

/**
 * All of the course's storage items, or undefined if there are only settings. Only the keys of work have a
 * timestamp.
 */
export function itemsToMigrate(storage: KeyValueStorage | undefined): MigrationPayload['items'] | undefined {
  const keys = (storage?.keys() ?? []).filter((key) => key.startsWith(storeKeyPrefix));
  if (!keys.some(isWork)) return undefined;
  return Object.fromEntries(keys.map((key) => [key, storage!.getItem(key)!]));
}

const isWork = (key: string): boolean => key.includes('@');

/**
 * Imports the work like a progress file, so repeating it changes nothing. Settings and file sync state are
 * copied unless they already exist.
 *
 * @returns the progress file and the reason, if the import failed
 */
export function importMigratedWork(
  { items }: MigrationPayload,
  into: VersionedStore,
): { file: string; why: string } | undefined {
  const source = createProgressStore(createVersionedStore(memoryStorage(items)));
  const file = JSON.stringify(source.exportProgress());
  const { kind, sentence } = createProgressStore(into).importProgress(file);
  if (kind === 'refused') return { file, why: sentence };
  for (const [key, text] of Object.entries(items)) {
    const name = key.slice(storeKeyPrefix.length);
    if (!isWork(key) && into.readPlain(name) === null) into.writePlain(name, text);
  }
  return undefined;
}
