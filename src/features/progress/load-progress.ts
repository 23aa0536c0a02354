import type { Progress } from './progress.ts';

/** The part that writes, which loads with the editor. */
export const loadProgress = async (): Promise<Progress> =>
  (await import(/* webpackChunkName: "lockstep-progress" */ './progress.ts')).progress();
