import { progressReader } from './read-progress.ts';

/**
 * Calls the listener when this tab or another one stores anything.
 *
 * @returns a function that unsubscribes
 */
export const subscribeToProgress = (listener: () => void): (() => void) =>
  progressReader().subscribe(listener);
