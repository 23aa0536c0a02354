import { readAbout, readSolution, readStub, type About } from '../../grading/cli/catalogue.ts';
import {
  isLeftOpen,
  readMistakes,
  readVariants,
  type Mistake,
  type Variant,
} from '../../grading/cli/solution-patches.ts';
import { stagesOf } from '../../grading/verdict/hint.ts';
import { withoutMarks } from '../../grading/verdict/stub.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { blanksIn, functionIn, lineOf } from '../course/blanks.ts';
import { testsOfPoints } from '../course/task.ts';
import { unifiedDiff } from '../progress/unified-diff.ts';
import { wordsIn } from './guessing-baselines.ts';
import { mistakeOf, type Card, type ReviewLine } from './card.ts';
import { alsoBroken, unfair } from './excluded-cards.ts';

/** A changed answer that makes no card, and why. */
export interface LeftOut {
  readonly id: string;
  readonly why: string;
}

export interface Candidates {
  readonly cards: readonly Card[];
  readonly leftOut: readonly LeftOut[];
}

const most = { changed: 8, lines: 42, wrongChoices: 3 };
const fewestWords = 6;

/** How the names of tests begin that look at everything: no reader could say that one of the others is intact. */
export const tooWide = [
  'matches the reference solution',
  'in every case',
  'every bid',
  'a cluster',
  'three members',
  'under the storm',
];
const isTooWide = (test: string) => tooWide.some((beginning) => test.startsWith(beginning));
/** No colleague writes this, so the reader need not think. */
const givesAway =
  / as (?!const)|-readonly|somebody|nobody|void |\(false\)|= true;|\{ \.\.\.\{|slice\(0, 0\)| \| 0|\p{Script=Cyrillic}/u;
/** Two numbers that are compared as text are a slip of JavaScript, not of the subject. */
const comparesTexts = /`\$\{[^`]*\}` *[<>=]|String\([^)]*\) *[<>]/;

/** A card for each changed answer to an exercise that a reader can judge from its text. */
export function candidatesOf(exercise: ExerciseId, root: string): Candidates {
  const about = readAbout(exercise, root);
  const solution = withoutMarks(readSolution(exercise, root));
  const names = blanksIn(readStub(exercise, root)).map(({ name }) => name);
  const cards: Card[] = [];
  const leftOut: LeftOut[] = [];

  function consider(
    id: string,
    before: string,
    after: string,
    judge: (lines: readonly ReviewLine[]) => Omit<Card, 'id' | 'lines'> | string,
  ) {
    const lines = unfair.get(mistakeOf(id)) ?? pullRequest(before, after, names);
    const verdict = typeof lines === 'string' ? lines : judge(lines);
    if (typeof verdict === 'string') leftOut.push({ id, why: verdict });
    else cards.push({ id, lines: lines as readonly ReviewLine[], ...verdict });
  }

  for (const mistake of readMistakes(exercise, root)) {
    const text = withoutMarks(mistake.text);
    const id = `${exercise}#${mistake.name}`;
    consider(id, solution, text, (lines) => wrong(mistake, about, lines, alsoBroken[id]));
    // The same change, the other way round, repairs the code.
    consider(`${id}/repaired`, text, solution, () => repaired(mistake, about));
  }
  for (const variant of readVariants(exercise, root))
    consider(`${exercise}#${variant.name}`, solution, withoutMarks(variant.text), () => right(variant));
  return { cards, leftOut };
}

/** @returns a sentence if the change is no pull request of a few lines */
function pullRequest(
  before: string,
  after: string,
  names: readonly string[],
): readonly ReviewLine[] | string {
  const changed = names.filter((name) => functionIn(before, name) !== functionIn(after, name));
  const inFunctions = changed.map((name) =>
    linesOf(withoutComments(functionIn(before, name)), withoutComments(functionIn(after, name))),
  );
  const count = inFunctions.flat().filter(({ kind }) => kind !== 'same').length;
  if (count === 0) return 'It doesn’t change any function that the learner writes.';
  if (
    count !==
    linesOf(withoutComments(before), withoutComments(after)).filter(({ kind }) => kind !== 'same').length
  )
    return 'It also changes code that the exercise provides.';
  if (count > most.changed) return `It changes ${count} lines, but the limit is ${most.changed}.`;
  const lines = changed.flatMap((name, nth) => [
    ...(nth > 0 ? [same('')] : []),
    ...docOf(before, name).map(same),
    ...inFunctions[nth]!,
  ]);
  if (lines.length > most.lines)
    return `Its functions have ${lines.length} lines, but the limit is ${most.lines}.`;
  const texts = lines.filter(({ kind }) => kind !== 'same').map(({ text }) => text);
  if (texts.some((text) => givesAway.test(text))) return 'A cast or a name gives the answer away.';
  if (texts.some((text) => comparesTexts.test(text)))
    return 'It’s a JavaScript pitfall, unrelated to the lesson’s topic.';
  return lines;
}

const same = (text: string): ReviewLine => ({ kind: 'same', text });

const linesOf = (before: string, after: string): readonly ReviewLine[] =>
  unifiedDiff(before, after, Infinity).flatMap((line) => (line.kind === 'skipped' ? [] : [line]));

/** A comment beside a changed line would say what its author had in mind. */
const withoutComments = (code: string): string =>
  code.replace(/^ *\/\*[\s\S]*?\*\/\n/gm, '').replace(/^ *\/\/.*\n/gm, '');

/** The comment above a function, which says what it promises. */
function docOf(code: string, name: string): readonly string[] {
  const above = code.split('\n').slice(0, lineOf(code, name)! - 1);
  const begin = above.findLastIndex((line) => line.trim().startsWith('/**'));
  const isAbove = above.at(-1)?.trim().endsWith('*/') && begin > 0;
  return isAbove ? above.slice(begin).map((line) => line.replace(/^ {2}(?=\/| \*)/, '')) : [];
}

function wrong(
  { caughtBy }: Mistake,
  about: About,
  lines: readonly ReviewLine[],
  others: readonly string[] = [],
): Omit<Card, 'id' | 'lines'> | string {
  const because = stagesOf(about.hints[caughtBy]!).join(' ');
  if (isTooWide(caughtBy))
    return 'The test that catches it checks everything, and names no specific guarantee.';
  const tests = Object.keys(about.hints);
  const points = testsOfPoints(about.rules ?? [], tests);
  const own = new Set(points.filter((nths) => nths.includes(tests.indexOf(caughtBy))).flat());
  /** How far a promise is from the broken one in its length, and in how much it seems to be about this code. */
  const distance = (promise: string) =>
    Math.abs(promise.length - promiseOf(caughtBy).length) / 40 - wordsIn(lines, promise);
  const keeps = tests
    // A promise of the same point is about the same thing, and a reader could defend it.
    .filter((test, nth) => !own.has(nth) && groupOf(test) !== groupOf(caughtBy) && !isTooWide(test))
    .map(promiseOf)
    .filter((promise) => !others.some((beginning) => promise.startsWith(beginning)))
    .toSorted((a, b) => distance(a) - distance(b))
    .slice(0, most.wrongChoices);
  if (keeps.length < 2) return 'The task has too few other guarantees.';
  return { breaks: { promise: promiseOf(caughtBy), keeps }, because };
}

function repaired({ caughtBy }: Mistake, about: About): Omit<Card, 'id' | 'lines'> | string {
  if (isTooWide(caughtBy))
    return 'The test that catches it checks everything, and names no specific guarantee.';
  return {
    because: `It fixes a bug. The old code violated this guarantee: ${promiseOf(caughtBy)}. ${stagesOf(about.hints[caughtBy]!).join(' ')}`,
  };
}

function right(variant: Variant): Omit<Card, 'id' | 'lines'> | string {
  if (isLeftOpen(variant)) return 'It’s correct only because the task leaves the behavior unspecified.';
  if (variant.because.split(' ').length < fewestWords) return 'Its explanation is too short.';
  return { because: sentence(variant.because) };
}

const groupOf = (test: string) => (test.includes(' › ') ? test.split(' › ')[0] : test);
const promiseOf = (test: string) =>
  test.replace(/ › (?=(but|not|only|even)\b)/g, ', ').replaceAll(' › ', ' ');
const sentence = (text: string) =>
  text.replace(/^[a-z]/, (letter) => letter.toUpperCase()).replace(/\.?$/, '.');
