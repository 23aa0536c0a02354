import { readReferenceSolution, readTests } from '../../catalogue/catalogue.ts';
import {
  isTrivialSolutionVariant,
  readBuggySolutions,
  readVariants,
  type SolutionVariant,
} from '../../catalogue/solution-patches.ts';
import { hintLevelsOf } from '../../grading/verdict/hint.ts';
import { withoutStubMarkers } from '../../grading/verdict/generate-stub.ts';
import type { DeclaredTest } from '../../grading/verdict/test-meta.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { functionNames, extractFunctionSource, findFunctionLine } from '../exercise/stub-blanks.ts';
import { unifiedDiff } from '../progress/unified-diff.ts';
import { countSharedWords } from './guessing-baselines.ts';
import { bugIdOf, type ReviewCard, type CardDiffLine } from './card.ts';
import { excludedCards, reviewedDistractors } from './excluded-cards.ts';

/** A code change that doesn't make a usable card, and why. */
export interface RejectedCandidate {
  readonly id: string;
  readonly reason: string;
}

export interface CardCandidates {
  readonly cards: readonly ReviewCard[];
  readonly leftOut: readonly RejectedCandidate[];
}

const limits = { changed: 8, lines: 42, wrongChoices: 3 };
const minExplanationWords = 6;

/** A test of the whole task names no specific guarantee, so it can't be offered as a choice. */
const isCatchAll = ({ meta }: DeclaredTest) => meta.requirement === undefined;
/** Code that nobody would write at work, which gives the answer away. */
const revealsAnswer =
  / as (?!const)|-readonly|somebody|nobody|void |\(false\)|= true;|\{ \.\.\.\{|slice\(0, 0\)| \| 0|\p{Script=Cyrillic}/u;
/** Comparing numbers as strings is a JavaScript pitfall, unrelated to the subject. */
const comparesTexts = /`\$\{[^`]*\}` *[<>=]|String\([^)]*\) *[<>]/;

/**
 * Builds a card from each of an exercise's planted bugs, their fixes and its correct variants, if it can be
 * judged by reading.
 */
export function buildCandidateCards(exercise: ExerciseId, root: string): CardCandidates {
  const tests = readTests(exercise, root);
  const solution = withoutStubMarkers(readReferenceSolution(exercise, root));
  const names = functionNames(solution);
  const cards: ReviewCard[] = [];
  const leftOut: RejectedCandidate[] = [];

  function consider(
    id: string,
    before: string,
    after: string,
    classify: (lines: readonly CardDiffLine[]) => Omit<ReviewCard, 'id' | 'lines'> | string,
  ) {
    const lines = excludedCards.get(bugIdOf(id)) ?? pullRequest(before, after, names);
    const verdict = typeof lines === 'string' ? lines : classify(lines);
    if (typeof verdict === 'string') leftOut.push({ id, reason: verdict });
    else cards.push({ id, lines: lines as readonly CardDiffLine[], ...verdict });
  }

  for (const bug of readBuggySolutions(exercise, root)) {
    const text = withoutStubMarkers(bug.text);
    const id = `${exercise}#${bug.name}`;
    const caughtBy = tests.find(({ name }) => name === bug.caughtBy);
    if (!caughtBy)
      throw new Error(
        `test/exercises/${exercise}/mistakes.diff: ${bug.name} is caught by “${bug.caughtBy}”, but the suite has no such test. Correct the name.`,
      );
    consider(id, solution, text, (lines) => buggyCard(id, caughtBy, tests, lines));
    // The same change in reverse fixes the bug.
    consider(`${id}/repaired`, text, solution, () => fixCard(caughtBy));
  }
  for (const variant of readVariants(exercise, root))
    consider(`${exercise}#${variant.name}`, solution, withoutStubMarkers(variant.text), () =>
      variantCard(variant),
    );
  return { cards, leftOut };
}

/** The diff of the changed functions, or the reason why it doesn't make a small pull request. */
function pullRequest(
  before: string,
  after: string,
  names: readonly string[],
): readonly CardDiffLine[] | string {
  const changed = names.filter(
    (name) => extractFunctionSource(before, name) !== extractFunctionSource(after, name),
  );
  const inFunctions = changed.map((name) =>
    linesOf(
      withoutComments(extractFunctionSource(before, name)),
      withoutComments(extractFunctionSource(after, name)),
    ),
  );
  const count = inFunctions.flat().filter(({ kind }) => kind !== 'same').length;
  if (count === 0) return 'It doesn’t change any function.';
  if (
    count !==
    linesOf(withoutComments(before), withoutComments(after)).filter(({ kind }) => kind !== 'same').length
  )
    return 'It also changes code outside the functions.';
  if (count > limits.changed) return `It changes ${count} lines, but the limit is ${limits.changed}.`;
  const lines = changed.flatMap((name, index) => [
    ...(index > 0 ? [same('')] : []),
    ...docOf(before, name).map(same),
    ...inFunctions[index]!,
  ]);
  if (lines.length > limits.lines)
    return `Its functions have ${lines.length} lines, but the limit is ${limits.lines}.`;
  const texts = lines.filter(({ kind }) => kind !== 'same').map(({ text }) => text);
  if (texts.some((text) => revealsAnswer.test(text))) return 'A cast or a name gives the answer away.';
  if (texts.some((text) => comparesTexts.test(text)))
    return 'It’s a JavaScript pitfall, unrelated to the lesson’s topic.';
  return lines;
}

const same = (text: string): CardDiffLine => ({ kind: 'same', text });

const linesOf = (before: string, after: string): readonly CardDiffLine[] =>
  unifiedDiff(before, after, Infinity).flatMap((line) => (line.kind === 'skipped' ? [] : [line]));

/** A comment next to a changed line would give away its intent. */
const withoutComments = (code: string): string =>
  code.replace(/^ *\/\*[\s\S]*?\*\/\n/gm, '').replace(/^ *\/\/.*\n/gm, '');

/** A function's doc comment, which states its contract. */
function docOf(code: string, name: string): readonly string[] {
  const above = code.split('\n').slice(0, findFunctionLine(code, name)! - 1);
  const begin = above.findLastIndex((line) => line.trim().startsWith('/**'));
  const isAbove = above.at(-1)?.trim().endsWith('*/') && begin > 0;
  return isAbove ? above.slice(begin).map((line) => line.replace(/^ {2}(?=\/| \*)/, '')) : [];
}

/** Why the bugs that a test catches don't make cards, if they don't. */
function whyUnsuitable(test: DeclaredTest): string | undefined {
  if (isCatchAll(test)) return 'The test that catches it checks everything, and names no specific guarantee.';
  const explanation = explanationOf(test);
  if (explanation === '') return 'The test that catches it has no hint that could explain the bug.';
  return explanation.endsWith('?') ? 'Its test’s last hint is a question without an answer.' : undefined;
}

/** A hint that starts by answering the question in the hint before it. */
const startsWithAnswer = /^(It|They|Those|Nothing|None|No|Yes|Only|When it)\b/;
/** A sentence that sends the learner to the test's output. */
const pointsToOutput = /^Find [^.?]*\. /;

/**
 * The last hint states the fix. Earlier ones ask about the learner's code or the failed run, which a card doesn't
 * show, so one of them is included only if the last hint answers it.
 */
function explanationOf({ meta }: DeclaredTest): string {
  const hints = hintLevelsOf(meta.hint ?? []);
  const count = startsWithAnswer.test(hints.at(-1) ?? '') ? 2 : 1;
  return hints.slice(-count).join(' ').replace(pointsToOutput, '');
}

function buggyCard(
  id: string,
  test: DeclaredTest,
  tests: readonly DeclaredTest[],
  lines: readonly CardDiffLine[],
): Omit<ReviewCard, 'id' | 'lines'> | string {
  const problem = whyUnsuitable(test);
  if (problem !== undefined) return problem;
  const caughtBy = test.name;
  /**
   * Lower for a better distractor: similar in length to the violated guarantee, and sharing words with the
   * code.
   */
  const distance = (guarantee: string) =>
    Math.abs(guarantee.length - guaranteeOf(caughtBy).length) / 40 - countSharedWords(lines, guarantee);
  const candidates = tests
    // This is the first test that fails, so only the earlier ones are known to pass.
    .slice(0, tests.indexOf(test))
    // Another guarantee from the same requirement could be defended as the answer.
    .filter((other) => !isCatchAll(other) && other.meta.requirement !== test.meta.requirement)
    .map(({ name }) => name)
    .filter((name) => groupOf(name) !== groupOf(caughtBy));
  const distractors = (reviewedDistractors[id] ?? candidates)
    .map(guaranteeOf)
    .toSorted((a, b) => distance(a) - distance(b))
    .slice(0, limits.wrongChoices);
  if (distractors.length < 2) return 'The task has too few other guarantees.';
  return {
    violation: { guarantee: guaranteeOf(caughtBy), distractors },
    explanation: explanationOf(test),
  };
}

function fixCard(test: DeclaredTest): Omit<ReviewCard, 'id' | 'lines'> | string {
  return (
    whyUnsuitable(test) ?? {
      explanation: `It fixes a bug. The old code violated this guarantee: ${guaranteeOf(test.name)}. ${explanationOf(test)}`,
    }
  );
}

function variantCard(variant: SolutionVariant): Omit<ReviewCard, 'id' | 'lines'> | string {
  if (isTrivialSolutionVariant(variant))
    return 'It’s correct only because the task leaves the behavior unspecified.';
  if (variant.reason.split(' ').length < minExplanationWords) return 'Its explanation is too short.';
  return { explanation: sentence(variant.reason) };
}

const groupOf = (test: string) => (test.includes(' › ') ? test.split(' › ')[0] : test);
const guaranteeOf = (test: string) =>
  test.replace(/ › (?=(but|not|only|even)\b)/g, ', ').replaceAll(' › ', ' ');
const sentence = (text: string) =>
  text.replace(/^[a-z]/, (letter) => letter.toUpperCase()).replace(/\.?$/, '.');
