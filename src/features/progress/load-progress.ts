import type { ProgressStore } from './progress.ts';

/** Lazily loads the writable progress store. */
export const loadProgress = async (): Promise<ProgressStore> =>
  (await import(/* webpackChunkName: "lockstep-progress" */ './progress.ts')).progress();
