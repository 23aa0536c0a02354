/**
 * Marks the part of a stub that the learner writes. A test that reaches it is "to do", not failed.
 *
 * Besides throwing, it records the call, because a solution that wraps everything in `try … catch` would
 * swallow the error and look wrong instead of unfinished. The record is global, because the grader and the
 * solution can each have a copy of this module.
 */
const mark = Symbol.for('lockstep.unfinished');
const shared = globalThis as { [mark]?: string };

/** @internal */
export class UnfinishedError extends Error {
  override readonly name = 'UnfinishedError';
}

/** @param what the task that the learner sees, for example `reject a withdrawal above the balance` */
export function unfinished(what: string): never {
  shared[mark] ??= String(what);
  throw new UnfinishedError(`To do: ${what}`);
}

/** Whether the current test has reached an unfinished part. For the grader only. @internal */
export const isUnfinished = (): boolean => mark in shared;

/** Returns and clears what the last test left unfinished. For the grader only. @internal */
export function takeUnfinished(): string | undefined {
  const what = shared[mark];
  delete shared[mark];
  return what;
}
