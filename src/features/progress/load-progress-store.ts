import type { ProgressStore } from './progress-store.ts';

/** Lazily loads the writable progress store. */
export const loadProgressStore = async (): Promise<ProgressStore> =>
  (await import(/* webpackChunkName: "lockstep-progress" */ './progress-store.ts')).progressStore();
