import type { Failure, TestVerdict } from '../../grading/verdict/verdict.ts';
import { differenceInNote } from '../../grading/verdict/messages.ts';
import type { WrongPlace } from './answers.ts';
import type { Feedback } from './feedback.ts';
import type { Shown, Tried } from './simulate.ts';

/**
 * What a run of the answer in its system tells. Undefined if something else says more: a run that holds proves nothing, and one that breaks is told only
 * with a test that fails at the same place, whose point and line are then right for both.
 *
 * @param isTheirs whether a link has brought the code
 */
export function caseOfRun(
  shown: Shown,
  tests: readonly TestVerdict[],
  isTheirs: boolean,
): Feedback | undefined {
  const { is, run } = shown;
  if (run.judgement.kind === 'kept') {
    if (isTheirs) return { mood: 'open', title: 'This code meets every guarantee in this run.' };
    return is === 'harder'
      ? { mood: 'open', title: 'Your code tolerates these faults.', why: 'Try more faults, or another seed.' }
      : undefined;
  }
  const { sentence } = run.judgement;
  if (isTheirs)
    return { mood: 'broken', title: 'This code violates a guarantee. Can you fix it?', why: sentence };
  const test = tests.find((test) => run.wrong && failsAt(run.wrong, test.failure));
  if (!test && is !== 'harder' && is !== 'shared') return undefined;
  const why = causesOf(shown);
  return {
    mood: 'broken',
    title: sentence,
    ...(why !== undefined && { why }),
    ...(test && {
      test: test.name,
      line: test.failure!.line,
      note: differenceInNote({ ...test.failure!, differences: [run.wrong!] }),
    }),
  };
}

/** Whether a test fails in the same function, and because of the same field. */
const failsAt = ({ of, at }: WrongPlace, failure: Failure | undefined): boolean =>
  failure?.calls?.at(-1)?.name === of && !!failure.differences?.some((each) => each.at === at);

function causesOf({ causes, ways, orders }: Shown): string | undefined {
  if (orders)
    return ways
      ? `${count(ways.broken)} of ${count(ways.all)} possible event orders fail. This is the shortest.`
      : 'This is the shortest sequence of events that makes your code fail.';
  // A search that took too long has found none.
  if (!causes) return undefined;
  return causes.length > 0
    ? `Minimal reproduction: ${causes.join('; ')}.`
    : 'It fails even without any faults.';
}

/** After a search through every order that has found nothing. */
export const caseOfProof = ({ of, within, situations }: Tried): Feedback => ({
  mood: 'holds',
  title: 'Your code passes in every order of events.',
  why: `The model checker explored ${count(situations)} states, covering ${of}. Bounds: ${within}.`,
});

const count = (number: number): string => number.toLocaleString('en');
