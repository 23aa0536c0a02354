import type { VersionedStore } from './versioned-store.ts';

const setting = 'setting:name';

/** The name that goes into the learner's summary and exported files. Empty until they enter one. */
export const readLearnerName = (store: VersionedStore): string => store.readPlain(setting) ?? '';

export function saveLearnerName(store: VersionedStore, name: string): void {
  store.writePlain(setting, name);
  store.notify();
}
