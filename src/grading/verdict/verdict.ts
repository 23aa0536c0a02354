import type { SerializedValue } from './serialize-value.ts';

/**
 * The result of grading one solution. It's plain data, and the same in the browser and on the command line.
 */

/** `chapter/exercise`, for example `state-machines/majority-vote`. */
export type ExerciseId = string;

/**
 * - `wrong`: the solution ran, and an assertion failed
 * - `threw`: the solution threw an unexpected error
 * - `does-not-compile`: a syntax error or an invalid import, so no test ran
 * - `timed-out`: an infinite loop, or a promise that never settles
 * - `out-of-memory`: the solution exceeded the memory limit
 * - `tampered`: the solution modified a built-in that the grader uses
 * - `nondeterministic`: only in verdicts that version 1.0.0 stored
 */
export type FailureKind =
  | 'wrong'
  | 'threw'
  | 'does-not-compile'
  | 'timed-out'
  | 'out-of-memory'
  | 'tampered'
  | 'nondeterministic';

/** A place in which two values differ. */
export interface ValueDifference {
  /** Such as `reply.term` or `log[2]`; empty when the values as a whole differ. */
  readonly at: string;
  /** The expected value, printed; absent if there should be none. */
  readonly expected?: string;
  /** The solution's value, printed; absent if there is none. */
  readonly received?: string;
}

/** A call from the suite to a function that the solution exports. `given` holds the arguments. */
export interface SerializedCall {
  /** `handleRequestVote`, or `raftNode.step` if the solution exports an object. */
  readonly name: string;
  readonly given: readonly CallArgument[];
  /** Absent if the call didn't return. */
  readonly result?: SerializedValue;
}

export interface CallArgument {
  /** The name of the parameter; absent if the function destructures it. */
  readonly name?: string;
  /** Its value when the call began. */
  readonly value: SerializedValue;
}

export interface Failure {
  readonly kind: FailureKind;
  /** The error's name, for example `AssertionError` or `RangeError`. */
  readonly name: string;
  /** What the grader has to say, in sentences. Empty if the test's message or the differences say it all. */
  readonly message: string;
  /** The test's hand-written message, verbatim. */
  readonly testMessage?: string;
  /** The name of the assertion or case that failed, such as `after a restart`. */
  readonly label?: string;
  /** The violated requirement's position in the task, from 1, if the assertion names it. It overrides the test's own. */
  readonly requirement?: number;
  /** What the test did before it failed, if it recorded that. */
  readonly steps?: readonly string[];
  /** The indexes in `steps` of the faults, and of the steps that the message names. */
  readonly keySteps?: readonly number[];
  /** Every event of a simulated run, for `--seed N --full`. */
  readonly trace?: readonly string[];
  /** The first few places in which the compared values differ. */
  readonly differences?: readonly ValueDifference[];
  /** How many more places there are. */
  readonly moreDifferences?: number;
  /** The test's last call to the solution, if the failure is about it. Version 1.0.0 could store two. */
  readonly calls?: readonly SerializedCall[];
  /**
   * The line in the learner's own file, 1-based, that doesn't compile, threw or didn't finish. A wrong result has none,
   * because the line that returned it is often not the one with the bug.
   */
  readonly line?: number;
  readonly column?: number;
  /** Where the error was thrown, if that's in an exercise that this one imports. `line` is then the caller's. */
  readonly thrownIn?: { readonly exercise: ExerciseId; readonly line: number };
  /** Lines around it, the line itself marked with `>`. */
  readonly frame?: string;
}

export type TestState = 'passed' | 'failed' | 'todo' | 'timed-out' | 'not-run';

export interface TestVerdict {
  /** Titles from the outermost `describe` to the test, joined with ` › `. Unique within a suite. */
  readonly name: string;
  readonly state: TestState;
  /** Present when `failed` or `timed-out`. */
  readonly failure?: Failure;
  /** The argument of `unfinished(…)`; present when `todo`. */
  readonly todo?: string;
  /** What a passing test measured, in sentences. They're shown once the exercise is solved. */
  readonly statistics?: readonly string[];
  /** Why it is `not-run`, if the suite gives a reason. */
  readonly reason?: string;
  /** The last lines that the solution printed during the test. A passing test has them only with `--full`. */
  readonly printed?: readonly string[];
}

/**
 * A dependency that was replaced by its reference solution, because the learner's version doesn't solve its
 * exercise.
 */
export interface ReferenceFallback {
  readonly exercise: ExerciseId;
  /** Such as `passes 11 of its 13 tests`. */
  readonly reason: string;
}

/** A type error in the learner's file. The position is 1-based, and absent if the type check timed out. */
export interface TypeWarning {
  readonly line?: number;
  readonly column?: number;
  readonly message: string;
}

export type ExerciseOutcome = 'not-started' | 'in-progress' | 'solved' | 'failed';

export interface Verdict {
  readonly exercise: ExerciseId;
  readonly outcome: ExerciseOutcome;
  readonly passed: number;
  readonly total: number;
  readonly tests: readonly TestVerdict[];
  /** Present when the file as a whole failed: it does not compile, throws while loading, or had to be killed. */
  readonly failure?: Failure;
  /**
   * Why the check is unfinished, and what to do: it ran out of time as a whole, it was stopped, or the grader crashed.
   * The outcome is then `in-progress`, unless a test had already failed. Such a verdict is never stored or cached.
   */
  readonly interruption?: string;
  /** The last lines that the solution printed while loading. */
  readonly printed?: readonly string[];
  /** The dependencies that fell back to their reference solutions, if any. */
  readonly fallbacks?: readonly ReferenceFallback[];
  /** They never affect the outcome. Only the command line adds them: in the page, the editor checks the types. */
  readonly typeWarnings?: readonly TypeWarning[];
}

export const statisticsOf = (verdict: Verdict | undefined): readonly string[] =>
  verdict?.tests.flatMap(({ statistics = [] }) => statistics) ?? [];

/** Determines the outcome from the tests: never solved without tests, or with a test that did not run. */
export function verdictFromTests(
  exercise: ExerciseId,
  tests: readonly TestVerdict[],
  failure?: Failure,
): Verdict {
  const count = (state: TestState) => tests.filter((test) => test.state === state).length;
  const passed = count('passed');
  const outcome: ExerciseOutcome =
    failure || count('failed') + count('timed-out') + count('not-run') > 0 || tests.length === 0
      ? 'failed'
      : passed === tests.length
        ? 'solved'
        : passed === 0
          ? 'not-started'
          : 'in-progress';
  return { exercise, outcome, passed, total: tests.length, tests, ...(failure && { failure }) };
}

/**
 * Marks a verdict as solved because of an earlier check, if the suite has become stricter or this check is
 * unfinished. The test results are kept.
 */
export const markSolved = (verdict: Verdict): Verdict => ({ ...verdict, outcome: 'solved' });

/**
 * The verdict for an unmodified stub: every test is still to do, so none needs to run.
 *
 * @param tests the names of all tests in the suite
 */
export const notStartedVerdict = (exercise: ExerciseId, tests: readonly string[]): Verdict =>
  verdictFromTests(
    exercise,
    tests.map((name) => ({ name, state: 'todo' })),
  );

/**
 * Whether the same solution would get the same verdict again, on any machine. Only such verdicts are stored.
 */
export const isVerdictReproducible = ({
  failure,
  interruption,
  tests,
  typeWarnings = [],
}: Verdict): boolean =>
  !interruption &&
  typeWarnings.every(({ line }) => line !== undefined) &&
  [failure, ...tests.map((test) => test.failure)].every(
    (each) => !each || !['timed-out', 'out-of-memory'].includes(each.kind),
  );
