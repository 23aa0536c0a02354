import type { Comparison } from './comparison.ts';
import type { Drawn } from './detect-nondeterminism.ts';
import type { FirstWrongCall } from '../differential/call-recorder.ts';
import type { Call } from './verdict.ts';

/**
 * A record that a grading run writes entry by entry: as messages in the page, as lines of a file on the command line.
 * If the run has to be killed, the journal remains, and says which test was running.
 */
export type TestEvent =
  | {
      readonly at: 'collected';
      readonly tests: readonly string[];
      readonly error?: RawError;
      readonly waited?: number;
      readonly tampered?: string;
    }
  | { readonly at: 'start'; readonly test: string }
  /** What the answer printed since the last entry. `dropped` is the number of lines that were cut. */
  | { readonly at: 'printed'; readonly lines: readonly string[]; readonly dropped: number }
  | { readonly at: 'end'; readonly test: string; readonly result: RawResult };

export interface RawResult {
  readonly state: 'pass' | 'fail' | 'skip';
  readonly error?: RawError;
  /** The differences that an expectation found. */
  readonly compared?: Comparison;
  /** The call that is to blame for a failed test, if it is known. */
  readonly blame?: FirstWrongCall;
  /** The last call, if the test never came back from it, or had to wait too long. */
  readonly last?: Call;
  /** How many milliseconds the test waited, if that was too long. */
  readonly waited?: number;
  /** What the answer took from outside: the time, or a random number. */
  readonly drawn?: Drawn;
  /** The test passed when it was repeated. */
  readonly isUnsteady?: boolean;
  /** What `unfinished(…)` asked for, even if the answer caught its error. */
  readonly unfinished?: string;
  /** The line of a loop that had to be stopped. */
  readonly endlessLine?: number;
  /** The line that caused a wrong result, if it is known. */
  readonly suspectLine?: number;
  /** The built-in that was changed. */
  readonly tampered?: string;
  /** Why the test skipped itself. */
  readonly skipped?: string;
}

/** An error as Vitest reports it: already printed, safe to copy. */
export interface RawError {
  readonly name: string;
  readonly message: string;
  readonly stack: string;
}

/** How the run ended. `crashed`: the process or worker died, most likely because it ran out of memory. */
export type Ending = 'completed' | 'blocked' | 'overran' | 'crashed' | 'stopped';

/** The output of a worker's console, for the journal. */
export const printedEntry = (said: {
  readonly entries: readonly { readonly text: string; readonly depth: number }[];
  readonly dropped: number;
}): TestEvent => ({
  at: 'printed',
  lines: said.entries.flatMap(({ text, depth }) => text.split('\n').map((line) => '  '.repeat(depth) + line)),
  dropped: said.dropped,
});
