import type { Plain } from './serialize-value.ts';

/** The result of grading one answer to one exercise. Plain data, the same in the page and on the command line. */

/** `chapter/exercise`, for example `state-machines/majority-vote`. */
export type ExerciseId = string;

/**
 * - `wrong`: the answer ran and an expectation of the suite did not hold
 * - `threw`: the answer threw something the suite did not ask for
 * - `does-not-compile`: a syntax error, or an import that does not exist; no test ran. Or a type error, named
 *   `TypeError TS2322`: the tests ran, and each has its state
 * - `timed-out`: an endless loop, or a promise that never settles
 * - `out-of-memory`: the answer asked for more memory than one run may have
 * - `tampered`: the answer changed a built-in that the grader itself uses
 * - `nondeterministic`: the answer drew a random number, read the clock, or gave another result when it was asked again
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
export interface Difference {
  /** Such as `reply.term` or `log[2]`; empty when the values as a whole differ. */
  readonly at: string;
  /** The expected value, printed; absent if there should be none. */
  readonly expected?: string;
  /** The answer's value, printed; absent if there is none. */
  readonly received?: string;
}

/** A call by the suite to something that the answer exports. */
export interface Call {
  /** `handleRequestVote`, or `raftNode.step` if the answer exports an object. */
  readonly name: string;
  readonly given: readonly Argument[];
  /** Absent if it threw, or returned nothing. */
  readonly result?: Plain;
  /** The error that it threw: `RangeError: …`. */
  readonly threw?: string;
}

export interface Argument {
  /** The name of the parameter; absent if the function destructures it. */
  readonly name?: string;
  /** Its value when the call began. */
  readonly value: Plain;
  /** Its value after the call; absent if it did not change. */
  readonly after?: Plain;
}

export interface Failure {
  readonly kind: FailureKind;
  /** The error's name, for example `AssertionError` or `RangeError`. */
  readonly name: string;
  /** One or more sentences without colour codes. */
  readonly message: string;
  /** The first few places in which the compared values differ. */
  readonly differences?: readonly Difference[];
  /** How many more places there are. */
  readonly moreDifferences?: number;
  /** The calls that explain it. The last one is to blame, and `differences` are places in its result. */
  readonly calls?: readonly Call[];
  /** The line in the learner's own file, 1-based. Absent if the failure has none. */
  readonly line?: number;
  readonly column?: number;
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
  /** What `unfinished(…)` asked for; present when `todo`. */
  readonly todo?: string;
  /** Why it is `not-run`, if the suite gives a reason. */
  readonly why?: string;
  /** The first lines that the answer printed during the test. */
  readonly printed?: readonly string[];
}

/** A part that the reference solution replaced, because the learner's answer does not solve its exercise. */
export interface Lent {
  readonly part: ExerciseId;
  /** Such as `fails 2 of its 13 tests`. */
  readonly why: string;
}

export type Outcome = 'not-started' | 'in-progress' | 'solved' | 'failed';

export interface Verdict {
  readonly exercise: ExerciseId;
  readonly outcome: Outcome;
  readonly passed: number;
  readonly total: number;
  readonly tests: readonly TestVerdict[];
  /** Present when the file as a whole failed: it does not compile, throws while loading, or had to be killed. */
  readonly failure?: Failure;
  /** The first lines that the answer printed while it was loaded. */
  readonly printed?: readonly string[];
  /** The parts that it imports and that are not the learner's. Present in an exercise that lends, if there are any. */
  readonly lent?: readonly Lent[];
}

/** Determines the outcome from the tests: never solved without tests, or with a test that did not run. */
export function concludeVerdict(
  exercise: ExerciseId,
  tests: readonly TestVerdict[],
  failure?: Failure,
): Verdict {
  const count = (state: TestState) => tests.filter((test) => test.state === state).length;
  const passed = count('passed');
  const outcome: Outcome =
    failure || count('failed') + count('timed-out') + count('not-run') > 0 || tests.length === 0
      ? 'failed'
      : passed === tests.length
        ? 'solved'
        : passed === 0
          ? 'not-started'
          : 'in-progress';
  return { exercise, outcome, passed, total: tests.length, tests, ...(failure && { failure }) };
}

/** The verdict on an answer that an earlier suite accepted. It keeps what this one has found. */
export const staysSolved = (verdict: Verdict): Verdict => ({ ...verdict, outcome: 'solved' });

/**
 * The verdict on an untouched stub: every test is still to do, and none needs to run. @param tests names of all tests
 * of the suite
 */
export const untouched = (exercise: ExerciseId, tests: readonly string[]): Verdict =>
  concludeVerdict(
    exercise,
    tests.map((name) => ({ name, state: 'todo' })),
  );

/** Whether the same answer would get the same verdict again, on any machine. Any other verdict is not stored. */
export const isFinal = ({ failure, tests }: Verdict): boolean =>
  [failure, ...tests.map((test) => test.failure)].every(
    (each) => !each || !['timed-out', 'out-of-memory', 'nondeterministic'].includes(each.kind),
  );
