import type { Differences } from './differences.ts';
import type { SerializedCall } from './verdict.ts';

/**
 * An event of a grading run, sent as a message in the browser and written as a line of a file on the command
 * line. If the run is killed, the events so far show which test was running.
 */
export type TestEvent =
  | {
      readonly type: 'collected';
      readonly tests: readonly string[];
      readonly error?: RawError;
      readonly waited?: number;
      readonly tampered?: string;
    }
  | { readonly type: 'start'; readonly test: string }
  /** The console output of the current test, or of the loading file. It replaces an earlier event for the same one. */
  | { readonly type: 'printed'; readonly lines: readonly string[] }
  | { readonly type: 'end'; readonly test: string; readonly result: RawTestResult };

export interface RawTestResult {
  readonly state: 'pass' | 'fail' | 'skip';
  readonly error?: RawError;
  /** The argument of `failRequirement`. */
  readonly requirement?: number;
  /** The differences that an expectation found. */
  readonly compared?: Differences;
  /** What the test recorded with `recordStep`, or the steps of a randomized run. */
  readonly steps?: readonly string[];
  /** The indexes in `steps` of the faults, and of the steps that the message names. */
  readonly keySteps?: readonly number[];
  /** Every event of a simulated run, for `--seed N --full`. */
  readonly trace?: readonly string[];
  /** The solution's exception, if the test failed with another error after it. */
  readonly cause?: RawError;
  /** The last call to the solution, unless the failure is about something else. */
  readonly last?: SerializedCall;
  /** How long the test waited, in milliseconds, if it timed out. */
  readonly waited?: number;
  /** The argument of `unfinished(…)`, even if the solution caught its error. */
  readonly unfinished?: string;
  /** The line of a loop that had to be stopped. */
  readonly endlessLine?: number;
  /** The line of a scenario that the test rejected. */
  readonly reportedLine?: number;
  /** The built-in that was changed. */
  readonly tampered?: string;
  /** What a passing test measured. */
  readonly statistics?: readonly string[];
  /** Why the test skipped itself. */
  readonly skipped?: string;
}

/** An error as Vitest reports it, with only string fields, so that it's safe to post. */
export interface RawError {
  readonly name: string;
  readonly message: string;
  readonly stack: string;
}

/**
 * How the run ended. `blocked` and `overran` mean that it exceeded `timeLimitsMs.blocked` or `timeLimitsMs.total`.
 * `crashed` means that the process or worker exited for another reason than the memory limit.
 */
export type RunEnding = 'completed' | 'blocked' | 'overran' | 'out-of-memory' | 'crashed' | 'stopped';
