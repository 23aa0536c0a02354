import { explainFailure } from '../../grading/verdict/explain-failure.ts';
import type { Verdict } from '../../grading/verdict/verdict.ts';
import { hash32 } from '../../lib/data/fnv1a.ts';

/** A verdict as it is stored. */
export interface Graded {
  readonly verdict: Verdict;
  /** When it was given, in milliseconds since 1970. */
  readonly at: number;
  /** What gave it, see `ExerciseSource.suite`. Absent if it was an early edition or the command line. */
  readonly suite?: string;
  /** The text that it is about, see `nameOfText`. Absent in the same cases. */
  readonly text?: string;
  /** The exercise was solved before: with another answer, or with this one and an earlier suite. */
  readonly solvedBefore?: 'another answer' | 'an earlier suite';
}

/** What was solved once stays solved. */
export const isSolved = (graded: Graded | undefined): boolean =>
  graded?.verdict.outcome === 'solved' || graded?.solvedBefore !== undefined;

export const nameOfText = (text: string): string => hash32(text).toString(36);

/** Whether a record says that this text solved the exercise. The history alone may not: a later check relabels the text. */
export const hasAccepted = (graded: Graded | undefined, text: string): boolean =>
  graded?.text === nameOfText(text) &&
  (graded.verdict.outcome === 'solved' || graded.solvedBefore === 'an earlier suite');

/** What gave a verdict in the page, and on which text. */
export interface JudgedBy {
  readonly suite: string;
  readonly answer: string;
}

/**
 * The record of a new verdict.
 *
 * @param before the previous one
 * @param by absent on the command line
 * @param wasRight whether the same text once solved it
 */
export function gradedAfter(
  before: Graded | undefined,
  verdict: Verdict,
  at: number,
  by?: JudgedBy,
  wasRight = false,
): Graded {
  const mark = by && { suite: by.suite, text: nameOfText(by.answer) };
  const graded = { verdict: withFewCalls(verdict), at, ...mark };
  // The types are checked after the tests, and correct the verdict on the same text.
  const isCorrection = mark && before?.suite === mark.suite && before.text === mark.text;
  if (verdict.outcome === 'solved' || !(isCorrection ? before.solvedBefore : isSolved(before))) return graded;
  const isStricter =
    (wasRight || (by && hasAccepted(before, by.answer))) &&
    (!by || before!.suite !== by.suite || before!.solvedBefore === 'an earlier suite');
  return { ...graded, solvedBefore: isStricter ? 'an earlier suite' : 'another answer' };
}

/**
 * A verdict as it is stored: only the first failed test keeps its call, for the picture, because calls take much space.
 * The others keep their story.
 */
export function withFewCalls(verdict: Verdict): Verdict {
  const first = verdict.tests.find(({ failure }) => failure?.calls);
  const tests = verdict.tests.map((test) => {
    if (test === first || !test.failure?.calls) return test;
    const { calls: _, differences: _told, moreDifferences: _more, ...failure } = test.failure;
    // Like that of a value that is no error, this name has a space: the message is a whole sentence.
    return { ...test, failure: { ...failure, name: 'Told call', message: explainFailure(test.failure) } };
  });
  return { ...verdict, tests };
}
