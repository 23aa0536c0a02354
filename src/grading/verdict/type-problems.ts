import { codeFrame } from '../compiler/code-frame.ts';
import { verdictFromTests, type Failure, type Verdict } from './verdict.ts';

/** A problem that TypeScript finds in a file. Lines and columns are 1-based; the end is exclusive. */
export interface TypeProblem {
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
  /** TypeScript's number for it: 2322 for TS2322. */
  readonly code: number;
  /** One or more sentences. */
  readonly message: string;
  readonly severity: 'error' | 'warning' | 'info';
}

/**
 * Fails a verdict if there's a type error. The tests keep their states, which still show the learner's
 * progress. An existing file-level failure takes precedence.
 */
export function withTypeProblems(
  verdict: Verdict,
  problems: readonly TypeProblem[],
  solution: string,
): Verdict {
  const [first, ...more] = problems.filter(({ severity }) => severity === 'error');
  if (!first || verdict.failure) return verdict;
  const { line, column, code, message } = first;
  const failure: Failure = {
    kind: 'does-not-compile',
    name: `TypeError TS${code}`,
    message: more.length === 0 ? message : `${message} ${andMore(more.length)}`,
    line,
    column,
    frame: codeFrame(solution, line, column),
  };
  return { ...verdict, ...verdictFromTests(verdict.exercise, verdict.tests, failure) };
}

export interface PendingVerdicts {
  /** The tests' verdict, as soon as it is known; includes the type errors if they were found by then. */
  readonly verdict: Promise<Verdict>;
  /** The verdict including the type errors: the same object if they change nothing. Rejects if `types` does. */
  readonly typed: Promise<Verdict>;
}

/**
 * Combines a test run with a concurrent type check. The tests' verdict doesn't wait for the type checker,
 * which might still be loading. Usually the types are ready first, because the learner has used the editor.
 */
export function combineTestsAndTypes(
  tests: Promise<Verdict>,
  types: Promise<readonly TypeProblem[]>,
  solution: string,
): PendingVerdicts {
  let known: readonly TypeProblem[] = [];
  types.then(
    (problems) => (known = problems),
    () => {}, // `typed` reports it
  );
  const verdict = tests.then((testVerdict) => withTypeProblems(testVerdict, known, solution));
  const typed = verdict.then(async (testVerdict) =>
    testVerdict.failure ? testVerdict : withTypeProblems(testVerdict, await types, solution),
  );
  typed.catch(() => {}); // callers that await it get the error
  return { verdict, typed };
}

/** A type error is reported as a failure to compile, but the tests still run: their results are shown beside it. */
export const isTypeError = ({ kind, name }: Failure): boolean =>
  kind === 'does-not-compile' && name.startsWith('TypeError TS');

export interface TypeErrorSummary {
  /** `1 type error on`, or `2 type errors, the first on` */
  readonly count: string;
  /** `line 3`, or `line 3 of account.ts` if there are several files */
  readonly place: string;
  readonly message: string;
}

/**
 * Summarizes the type errors in an example's files. Returns undefined if there are none.
 *
 * @param problems each with its `file`, if there are several files
 */
export function summarizeTypeErrors(
  problems: readonly (TypeProblem & { readonly file?: string })[],
): TypeErrorSummary | undefined {
  const [first, ...more] = problems.filter(({ severity }) => severity === 'error');
  if (!first) return undefined;
  const { line, file, message } = first;
  return {
    count: more.length === 0 ? '1 type error on' : `${more.length + 1} type errors, the first on`,
    place: file === undefined ? `line ${line}` : `line ${line} of ${file}`,
    message,
  };
}

const andMore = (count: number) =>
  count === 1 ? 'There is 1 more type error.' : `There are ${count} more type errors.`;
