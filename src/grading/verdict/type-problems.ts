import { codeFrame } from '../compiler/code-frame.ts';
import { concludeVerdict, type Failure, type Verdict } from './verdict.ts';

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
 * A type error fails an exercise, even if the tests have run and keep their states, which show how far the answer
 * would get. An earlier failure stays, because the file never got to its tests.
 */
export function withTypeProblems(
  verdict: Verdict,
  problems: readonly TypeProblem[],
  answer: string,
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
    frame: codeFrame(answer, line, column),
  };
  return { ...verdict, ...concludeVerdict(verdict.exercise, verdict.tests, failure) };
}

export interface TypedVerdict {
  /** The tests' verdict, as soon as it is known; includes the type errors if they were found by then. */
  readonly verdict: Promise<Verdict>;
  /** The verdict including the type errors: the same object if they change nothing. Rejects if `types` does. */
  readonly typed: Promise<Verdict>;
}

/**
 * Checks tests and types at the same time. The tests' verdict does not wait for the type checker, which may still
 * have to load. Usually the types are ready first, because the learner has used the editor.
 */
export function joinTypes(
  tests: Promise<Verdict>,
  types: Promise<readonly TypeProblem[]>,
  answer: string,
): TypedVerdict {
  let known: readonly TypeProblem[] = [];
  types.then(
    (problems) => (known = problems),
    () => {}, // `typed` reports it
  );
  const verdict = tests.then((judged) => withTypeProblems(judged, known, answer));
  const typed = verdict.then(async (judged) =>
    judged.failure ? judged : withTypeProblems(judged, await types, answer),
  );
  typed.catch(() => {}); // callers that await it get the error
  return { verdict, typed };
}

/** A type error is reported as a failure to compile, but the tests still run: their results are shown beside it. */
export const isTypeError = ({ kind, name }: Failure): boolean =>
  kind === 'does-not-compile' && name.startsWith('TypeError TS');

export interface TypeErrorsInWords {
  /** `1 type error on`, or `2 type errors, the first on` */
  readonly count: string;
  /** `line 3`, or `line 3 of account.ts` if there are several files */
  readonly place: string;
  readonly message: string;
}

/**
 * Summarises the type errors in an example's files; undefined if there are none. @param problems each with its
 * `file`, if there are several
 */
export function typeErrorsInWords(
  problems: readonly (TypeProblem & { readonly file?: string })[],
): TypeErrorsInWords | undefined {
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
