/** `npm run review`: the spaced-repetition cards of the review page, in the terminal. */
import { createInterface } from 'node:readline';
import colors from 'picocolors';
import {
  coreReviewCards,
  coreReviewKey,
  coreReviewResult,
  describeReviewScore,
} from '../src/features/course/core-review.ts';
import { exerciseIdOfCard, guaranteeChoices, type ReviewCard } from '../src/features/review/card.ts';
import { generateQuestion } from '../src/features/review/generate-question.ts';
import { questionGenerators } from '../src/features/review/question-generators.ts';
import { readDecks } from '../src/features/review/read-cards.ts';
import { pickSessionCards } from '../src/features/review/schedule.ts';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import { readDependencySources } from '../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../src/catalogue/solution-patches.ts';
import { gradeSubmissions } from '../src/grading/cli/grade.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { terminalWidth, printLine } from '../src/lib/node/terminal.ts';
import { formatTestFailure } from '../src/grading/cli/format-failure.ts';
import { formatColumns, wordWrap } from '../src/lib/text/word-wrap.ts';
import { exportProgressFromDisk, recordCardReview } from '../src/features/cli/disk-progress.ts';
import { isSolved } from '../src/features/progress/stored-verdict.ts';
import { parseCommandLine } from './command-line.ts';

const usage = {
  usage: [
    [
      'npm run review',
      'shows five code changes to approve or reject, based on exercises you’ve solved. The ones you miss come back tomorrow',
    ],
  ],
  options: { core: { type: 'boolean', about: 'takes the core module’s final review, or continues it' } },
} as const;
const { core } = parseCommandLine(usage, () => {
  const {
    positionals: [arg],
    values,
  } = parseCliArguments(usage);
  if (arg !== undefined)
    throw new Error(`Unexpected argument “${arg}”. Cards are selected automatically. Run: npm run review`);
  if (values.core && coreReviewCards.length === 0)
    throw new Error('This course’s core module has no final review. To practice, run: npm run review');
  return values;
});

const { exercises, reviews = {} } = exportProgressFromDisk(repoRoot);
const decks = core
  ? readDecks(repoRoot, coreReviewCards)
  : readDecks(repoRoot).filter(({ exercise }) => exercises[exercise]);
// A card shows an exercise's solution, so it's locked until that exercise is solved. Questions reveal no
// code.
const unlocked = decks.flatMap(({ exercise, cards }) => [
  ...(isSolved(exercises[exercise]?.graded) ? cards.map(({ id }) => id) : []),
  ...questionGenerators.map(({ id }) => id).filter((id) => exerciseIdOfCard(id) === exercise),
]);
const { unanswered, missed } = coreReviewResult(reviews);
const coreCards = unanswered.length > 0 ? unanswered : missed;
const chosen = core ? coreCards : pickSessionCards(unlocked, reviews, Date.now());
if (core)
  printLine(
    unanswered.length > 0
      ? 'Your score counts your first answer to each card. The cards reveal solutions, so finish the exercises first. To stop and continue later, press Ctrl+C.\n'
      : 'You’ve finished the final review. Any cards that you missed follow for practice, and don’t change your score.\n',
  );
else if (unlocked.length === 0)
  printLine('There’s nothing to review yet. Solve an exercise and run npm test to unlock its cards.');
else if (chosen.length === 0) printLine('No cards are due today.');

const input = createInterface({ input: process.stdin });
const lines = input[Symbol.asyncIterator]();

/**
 * Prompts until the input is a prefix of one of the answers. Exits at the end of the input: earlier reviews
 * are already saved.
 *
 * @returns the complete answer
 */
async function ask(question: string, answers: readonly string[]): Promise<string> {
  for (;;) {
    printLine(question);
    const { value, done } = await lines.next();
    if (done) process.exit();
    const line = value.trim().toLowerCase();
    const answer = answers.find((answer) => line !== '' && answer.startsWith(line));
    if (answer !== undefined) return answer;
    printLine(`“${value}” isn’t one of the options.`);
  }
}

let right = 0;
for (const id of chosen) {
  const deck = decks.find(({ exercise }) => exercise === exerciseIdOfCard(id))!;
  const card = deck.cards.find((card) => card.id === id);
  const round = core ? coreReviewCards : chosen;
  printLine(`${colors.bold(`Card ${round.indexOf(id) + 1} of ${round.length}: ${deck.title}`)}\n`);
  const { isRight, explanation } = card ? await reviewCard(card) : await answer(id);
  recordCardReview(repoRoot, core ? coreReviewKey(id) : id, { right: isRight, at: Date.now() });
  if (isRight) right++;
  printLine(isRight ? colors.green('Correct.') : colors.red('Not quite.'));
  printLine(`${explanation}\n`);
  if (!isRight) printLine(`Lesson to reread: ${deck.lesson.title} (${deck.lesson.to})\n`);
}
if (core) {
  const score = describeReviewScore(coreReviewResult(exportProgressFromDisk(repoRoot).reviews));
  printLine(`Review score: ${score}. For your summary and a file to send, run: npm run progress -- export`);
} else if (chosen.length > 0)
  printLine(
    `You got ${right} of ${chosen.length} right.${right < chosen.length ? ' The cards you missed will be due again tomorrow.' : ''}`,
  );
input.close();

interface CardResult {
  readonly isRight: boolean;
  readonly explanation: string;
}

async function reviewCard(card: ReviewCard): Promise<CardResult> {
  const { lines, violation, explanation } = card;
  // Grade in the background while the learner reads the diff.
  const failure = violation && failureOf(card);
  for (const { kind, text } of lines) console.log(formatDiffLine(kind, text));
  const isApproved =
    (await ask('\nApprove (a), or request changes (r)?', ['approve', 'request changes'])) === 'approve';
  if (!violation) return { isRight: isApproved, explanation };
  const isRight =
    !isApproved &&
    (await choose('Which guarantee does it violate?', guaranteeChoices(card))) === violation.guarantee;
  return {
    isRight,
    explanation: `It violates this guarantee: ${violation.guarantee}.\n${(await failure) ?? explanation}`,
  };
}

/** Comments wrap to the terminal's width, but code doesn't. */
function formatDiffLine(kind: ReviewCard['lines'][number]['kind'], text: string): string {
  if (kind === 'removed') return colors.red(`-${text}`);
  if (kind === 'added') return colors.green(`+${text}`);
  return /^ *(\/\*\*|\*)/.test(text) ? wordWrap(` ${text}`, terminalWidth()) : ` ${text}`;
}

/**
 * Describes the call that exposes the card's bug. That's more specific than the card's own explanation, which
 * covers the guarantee in general.
 */
async function failureOf({ id }: ReviewCard): Promise<string | undefined> {
  const exercise = exerciseIdOfCard(id);
  const bug = readBuggySolutions(exercise, repoRoot).find(({ name }) => id === `${exercise}#${name}`)!;
  const dependencies = readDependencySources(exercise, repoRoot);
  const [graded] = await gradeSubmissions([{ exercise, text: bug.text, dependencies, checkTypes: false }]);
  const { failure } = graded!.verdict.tests.find(({ name }) => name === bug.caughtBy) ?? {};
  const format = { path: `exercises/${exercise}.ts`, columns: terminalWidth() };
  return failure && formatTestFailure(bug.caughtBy, failure, format).join('\n');
}

async function answer(id: string): Promise<CardResult> {
  const kind = questionGenerators.find((kind) => kind.id === id)!;
  const { facts, question, answers, right, explanation } = generateQuestion(kind, Date.now() % 1_000_000);
  for (const [who, what] of facts) printLine(`${colors.dim(who)}  ${what}`);
  return {
    isRight: (await choose(`\n${question}`, answers)) === right,
    explanation: `${right}. ${explanation}`,
  };
}

async function choose(question: string, answers: readonly string[]): Promise<string> {
  printLine(question);
  console.log(
    formatColumns(
      answers.map((answer, index) => [String(index + 1), answer]),
      terminalWidth(),
    ),
  );
  const numbers = answers.map((_, index) => String(index + 1));
  return answers[Number(await ask('Enter its number:', numbers)) - 1]!;
}
