import { headlineOf } from '../../grading/verdict/explain-failure.ts';
import { isTypeError } from '../../grading/verdict/type-problems.ts';
import type { Failure, TestVerdict, Verdict } from '../../grading/verdict/verdict.ts';
import { differenceInNote } from '../../grading/verdict/messages.ts';
import type { Blank } from '../course/blanks.ts';

/**
 * The one thing that the page of an exercise tells at a time. Headline, reason, red point, marked line and picture are all made from it, so they
 * cannot speak of different cases.
 */
export interface Feedback {
  /** Only what was proved is `holds`. */
  readonly mood: 'open' | 'broken' | 'holds';
  readonly title: string;
  readonly why?: string;
  /** The name of the test that shows it. Its point of the task is red. */
  readonly test?: string;
  /** The line to blame, from 1, and a few words to stand beside it. */
  readonly line?: number | undefined;
  readonly note?: string | undefined;
  /** What the picture shows, if no run does. */
  readonly failure?: Failure;
  /** The function to write next. */
  readonly blank?: Blank;
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
const asSentence = (text: string): string => (/[.!?…]$/.test(text) ? capital(text) : `${capital(text)}.`);

/** A failed test: what its last call did, and the rule that it breaks. */
const caseOfTest = ({ name, failure }: TestVerdict & { readonly failure: Failure }): Feedback => ({
  mood: 'broken',
  title: headlineOf(failure),
  why: asSentence(name.replaceAll(' › ', ' ')),
  test: name,
  line: failure.line,
  note: differenceInNote(failure),
  failure,
});

/** A file that cannot be judged as a whole. */
const caseOfFile = (failure: Failure): Feedback => ({
  mood: 'broken',
  title: `${failure.line === undefined ? 'The file' : `Line ${failure.line}`} ${
    isTypeError(failure) ? 'has a type error' : wholeFile[failure.kind]
  }.`,
  why: asSentence(failure.message),
  line: failure.line,
  failure,
});

const wholeFile: Readonly<Record<Failure['kind'], string>> = {
  wrong: 'is wrong',
  threw: 'throws while the file is loading',
  'does-not-compile': 'does not compile',
  'timed-out': 'does not finish',
  'out-of-memory': 'needs too much memory',
  tampered: 'modifies something that the tests depend on',
  nondeterministic: 'gives a different result on each run',
};

/** The first failure of a verdict. @param chosen the test that the reader wants to see */
export function failureFeedback(
  { tests, failure }: Pick<Verdict, 'tests' | 'failure'>,
  chosen?: string,
): Feedback | undefined {
  const failed = tests.filter((test): test is TestVerdict & { readonly failure: Failure } => !!test.failure);
  const test = failed.find(({ name }) => name === chosen) ?? failed[0];
  // With a type error the tests have run, and a wrong answer says more.
  if (failure && !(isTypeError(failure) && test)) return caseOfFile(failure);
  return test && caseOfTest(test);
}

/** What there is to write, or to press. @param isBack whether the reader has come back to it, and not typed yet */
export function nextStepFeedback(
  left: readonly Blank[],
  all: readonly Blank[],
  tests: readonly TestVerdict[],
  isBack = false,
): Feedback {
  const [blank] = left;
  if (blank)
    return {
      mood: 'open',
      title: `${left.length === all.length ? 'Start with' : isBack ? 'Continue with' : 'Next:'} \`${blank.name}\`.`,
      why: asSentence(blank.todo),
      blank,
    };
  const open = tests.find(({ todo }) => todo !== undefined)?.todo;
  if (open !== undefined)
    return {
      mood: 'open',
      title: 'Part of the code isn’t implemented yet.',
      why: `To do: ${/[.!?]$/.test(open) ? open : `${open}.`}`,
    };
  const isRight = tests.length > 0 && tests.every(({ state }) => state === 'passed');
  return isRight
    ? {
        mood: 'open',
        title: tests.length === 1 ? 'The test passes.' : `All ${tests.length} tests pass.`,
        why: 'Click Check to record the result.',
      }
    : { mood: 'open', title: 'Ready to test.', why: 'Click Check to run the tests.' };
}
