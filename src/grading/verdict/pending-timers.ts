import { restoreStackPaths } from '../compiler/evaluate-script.ts';
import { solutionLineInStack } from './solution-paths.ts';

/** A timer that the solution set, and that has neither fired nor been canceled. */
export interface PendingTimer {
  readonly callee: 'setTimeout' | 'setInterval';
  readonly line: number;
}

/**
 * The original functions, saved so that a thread that grades several solutions doesn't wrap them repeatedly.
 */
const { setTimeout, setInterval, clearTimeout, clearInterval } = globalThis;

/**
 * Patches the timer functions to track a solution's timers. Suites and libraries set timers too, so only calls with
 * the solution in their stack trace count.
 *
 * @returns a function that cancels the pending timers, so that they can't fail a later test, and returns the first one
 */
export function trackPendingTimers(): () => PendingTimer | undefined {
  const timers = new Map<unknown, PendingTimer>();
  const schedule = (original: typeof setTimeout, callee: PendingTimer['callee']) =>
    ((callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => {
      const id: unknown = original(() => {
        if (callee === 'setTimeout') timers.delete(id);
        callback(...args);
      }, ms);
      // A timer without a delay fires before the test's result is recorded.
      const line = ms ? solutionLineInStack(restoreStackPaths(new Error().stack ?? '')) : undefined;
      if (line !== undefined) timers.set(id, { callee, line });
      return id;
    }) as typeof setTimeout;
  const cancel = (original: (id: never) => void) => (id: unknown) => {
    timers.delete(id);
    original(id as never);
  };
  Object.assign(globalThis, {
    setTimeout: schedule(setTimeout, 'setTimeout'),
    setInterval: schedule(setInterval as typeof setTimeout, 'setInterval'),
    clearTimeout: cancel(clearTimeout),
    clearInterval: cancel(clearInterval),
  });

  return () => {
    const [first] = timers.values();
    for (const id of timers.keys()) clearTimeout(id as number);
    timers.clear();
    return first;
  };
}
