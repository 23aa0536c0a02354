import { answerFile } from '../verdict/answer-file.ts';
import { hasRun } from '../verdict/hint.ts';
import type { ExerciseId, Failure, Outcome, TestVerdict, Verdict } from '../verdict/verdict.ts';
import { lentInWords } from '../verdict/reference-fallback.ts';
import { mostPrinted } from '../verdict/limits.ts';
import { foldInWords, foldTests } from '../verdict/group-tests.ts';
import { showPlain } from '../verdict/serialize-value.ts';
import { printable } from '../../lib/text/escape-control.ts';
import type { Call } from '../verdict/verdict.ts';
import { explainFailure } from '../verdict/explain-failure.ts';
import {
  differenceInWords,
  differencesBeside,
  extractLink,
  marks,
  failureLabel,
} from '../verdict/messages.ts';
import { usualSite } from '../verdict/dev-server-url.ts';
import { wrap } from '../../lib/text/word-wrap.ts';

export interface ScoreboardChapter {
  readonly title: string;
  /** Whether the chapter takes a single line while none of its exercises is started. */
  readonly collapsesIfUntouched?: boolean;
  /** What a scenario can say, and what it means. Present if the learner is at work on one. */
  readonly words?: readonly (readonly [line: string, meaning: string])[];
  readonly exercises: readonly {
    readonly verdict: Verdict;
    /** How many tests the suite has; a verdict that stopped early may not know. */
    readonly total: number;
    /** The path of its lesson from the root. */
    readonly lesson?: string;
    readonly help?: Help;
    /** What the answer does in its system. It may end with a link, as the message of a failure. */
    readonly run?: string;
    /** Whether to print all that is known of the calls of a failed test, after the story. */
    readonly isFull?: boolean;
  }[];
}

/** What the learner gets who asks for hints. */
export interface Help {
  /** All that were asked for so far, by test. */
  readonly hints?: readonly { readonly test: string; readonly says: readonly string[] }[];
  /** Why there is no further one. */
  readonly refusal?: string;
}

type Tone = 'good' | 'bad' | 'doing' | 'quiet' | 'strong';

/** Styles a piece of text; use the identity function for no colours. */
export interface Paint extends Readonly<Record<Tone, (text: string) => string>> {
  /** Makes a link of a text. Undefined if the terminal cannot show it. */
  readonly link?: (text: string, address: string) => string | undefined;
  /** The address of the site under `npm start`, if it is not the usual one. */
  readonly site?: string;
}

export const outcomes: Record<Outcome, { mark: string; words: string; paint: Tone }> = {
  'not-started': { mark: '○', words: 'not started', paint: 'quiet' },
  'in-progress': { mark: '◐', words: 'in progress', paint: 'doing' },
  solved: { mark: '●', words: 'solved', paint: 'good' },
  failed: { mark: '✗', words: 'failed', paint: 'bad' },
};

/**
 * The output of `npm test` for the learner: every exercise with its state, every failure with help.
 *
 * @param columns the width of the terminal
 * @param following the next exercise after these that is not solved, with its lesson
 */
export function scoreboard(
  given: readonly ScoreboardChapter[],
  paint: Paint,
  columns = 80,
  following?: Next,
): string {
  const chapters = printable(given);
  const out: string[] = [''];
  const all = chapters.flatMap(({ exercises }) => exercises.map(({ verdict }) => verdict));
  for (const chapter of chapters) {
    if (chapter.collapsesIfUntouched && chapter.exercises.every(isUntouched)) {
      const count = chapter.exercises.length;
      const summary = `${count} ${count === 1 ? 'exercise' : 'exercises'}, not started`;
      out.push(`${paint.strong(chapter.title.padEnd(28))} ${paint.quiet(summary)}`);
      continue;
    }
    if (out.at(-1) !== '') out.push('');
    out.push(paint.strong(chapter.title));
    if (chapter.words) out.push(...wordsInLines(chapter.words, paint));
    for (const exercise of chapter.exercises) {
      const { verdict, total } = exercise;
      const { mark, words, paint: tone } = outcomes[verdict.outcome];
      const name = verdict.exercise.split('/')[1]!.padEnd(24);
      out.push(
        `  ${paint[tone](mark)} ${name} ${paint[tone](words.padEnd(12))} ${verdict.passed} of ${total}`,
      );
      if (exercise.lesson && ['failed', 'in-progress'].includes(verdict.outcome))
        out.push(paint.quiet(`      Lesson: ${exercise.lesson}`));
      for (const lent of verdict.lent ?? []) out.push(paint.quiet(`      ${lentInWords(lent)}`));
      if (verdict.outcome === 'solved') out.push(...newRequirements(verdict, paint));
      if (verdict.outcome === 'failed') out.push(...problems(exercise, paint, columns));
      else if (verdict.outcome === 'in-progress') out.push(...toDo(verdict.tests, paint));
      if (exercise.help) out.push(...helpInLines(exercise.help, paint));
    }
    out.push('');
  }
  if (out.at(-1) !== '') out.push('');
  const solved = all.filter(({ outcome }) => outcome === 'solved').length;
  const rows = chapters.flatMap(({ exercises }) => exercises);
  out.push(
    `${solved} of ${all.length} ${all.length === 1 ? 'exercise' : 'exercises'} solved. ${next(rows, following)}`,
  );
  return wrap(out.join('\n'), columns);
}

type Row = ScoreboardChapter['exercises'][number];

const isUntouched = ({ verdict }: Row) => verdict.outcome === 'not-started';

/** An exercise, and the path of its lesson. */
export interface Next {
  readonly id: ExerciseId;
  readonly lesson?: string;
}

function next(rows: readonly Row[], following: Next | undefined): string {
  const find = (...outcomes: readonly Outcome[]) =>
    rows.find(({ verdict }) => outcomes.includes(verdict.outcome));
  const open = find('failed', 'in-progress');
  if (open) {
    const { exercise, outcome } = open.verdict;
    const offersHint = outcome === 'failed' && hasRun(open.verdict);
    return `Next: exercises/${answerFile(exercise)}${offersHint ? `\nFor a hint: npm test -- ${exercise} --hint` : ''}`;
  }
  const fresh = find('not-started');
  const { id, lesson } = fresh ? { id: fresh.verdict.exercise, lesson: fresh.lesson } : (following ?? {});
  if (id === undefined) return 'You have solved all of them. Well done!';
  return `Next: exercises/${answerFile(id)}${lesson ? ` (lesson: ${lesson})` : ''}`;
}

/** What a stricter suite finds in a solution that keeps its solved mark. Empty if every test passes. */
function newRequirements({ exercise, failure, tests }: Verdict, paint: Paint): string[] {
  const { open } = foldTests(tests);
  if (!failure && open.length === 0) return [];
  return [
    '      This solution passed an earlier version of the tests, so it stays solved. It doesn’t meet a new requirement:',
    ...(failure ? indent(explainFailure(failure)) : []),
    ...open
      .slice(0, told)
      .flatMap((test) => [
        `      ${paint.doing('!')} ${test.name}`,
        ...indent(explainFailure(test.failure!)),
      ]),
    ...(open.length > 0 ? [`      For a hint: npm test -- ${exercise} --hint`] : []),
  ];
}

function helpInLines({ hints = [], refusal }: Help, paint: Paint): string[] {
  const lines = hints.flatMap(({ test, says }) => [
    `      ${paint.doing('?')} ${test}`,
    ...says.map((hint) => `        hint: ${hint}`),
    '',
  ]);
  return refusal === undefined ? lines : [...lines, `      ${refusal}`, ''];
}

const wordsInLines = (words: NonNullable<ScoreboardChapter['words']>, paint: Paint): string[] => [
  paint.quiet('  You can use these commands in a scenario:'),
  ...words.map(([line, meaning]) => `    ${paint.doing(`\`${line}\``)}: ${paint.quiet(meaning)}`),
  '',
];

function toDo(tests: readonly TestVerdict[], paint: Paint): string[] {
  const parts = [...new Set(tests.flatMap((test) => (test.todo === undefined ? [] : [test.todo])))];
  return parts.map((part) => paint.quiet(`      to do: ${part}`));
}

/** How many failures are printed in full; later ones get one line. */
const told = 3;

/** Failures come first. Tests that passed and those that did not run take one line each. */
function problems({ verdict, run, isFull = false }: Row, paint: Paint, columns: number): string[] {
  const { exercise, failure, tests, printed } = verdict;
  const { open, folds } = foldTests(tests);
  const out: string[] = [];
  const inSystem =
    run === undefined
      ? []
      : ['', ...indent(extractLink({ message: run }).text), ...linkOn({ message: run }, paint)];
  if (failure) out.push(...describe(failure, exercise, paint, columns), ...linkOn(failure, paint));
  out.push(...whatItPrinted(printed, paint));
  if (failure) out.push(...inSystem);
  for (const [nth, { name, failure, printed }] of open.slice(0, told).entries()) {
    out.push('', `      ${paint.bad('✗')} ${name}`, ...describe(failure!, exercise, paint, columns));
    if (isFull) out.push(...(failure!.calls ?? []).flatMap(wholeCall));
    out.push(...whatItPrinted(printed, paint));
    out.push(...linkOn(failure!, paint));
    if (nth === 0 && !verdict.failure) out.push(...inSystem);
  }
  const others = open.slice(told);
  if (others.length > 0) out.push('');
  for (const { name, failure } of others) out.push(`      ${paint.bad('✗')} ${name}: ${firstLine(failure!)}`);
  if (folds.length > 0) out.push('');
  for (const fold of folds) {
    out.push(
      paint.quiet(`      ${marks[fold.state]} ${foldInWords(fold)}${fold.why ? `. ${fold.why}` : ''}`),
    );
    const printed = fold.tests.flatMap((test) => test.printed ?? []);
    out.push(...whatItPrinted(printed.slice(0, mostPrinted), paint));
  }
  return [...out, ''];
}

/** The details that watch mode shows, without indentation: the first failure, or else what's left to do. */
export function firstProblem(given: Verdict, paint: Paint, columns: number): string[] {
  const verdict = printable(given);
  const [first, ...others] = foldTests(verdict.tests).open;
  const { failure, printed } = verdict.failure || !first ? verdict : first;
  const lines = (verdict.lent ?? []).map((lent) => paint.quiet(lentInWords(lent)));
  if (verdict.outcome === 'solved') lines.push(...newRequirements(verdict, paint));
  else if (!failure) lines.push(...toDo(verdict.tests, paint));
  else {
    if (!verdict.failure) lines.push(`${paint.bad('✗')} ${first!.name}`);
    lines.push(...describe(failure, verdict.exercise, paint, columns + 6));
    lines.push(...whatItPrinted(printed, paint), ...linkOn(failure, paint));
    if (!verdict.failure && others.length > 0)
      lines.push(
        '',
        paint.quiet(`${others.length} more ${others.length === 1 ? 'test fails' : 'tests fail'}.`),
      );
  }
  // The indentation can follow a color code.
  return lines.map((line) => line.replace(/^(\p{Cc}\[\d+m)? {6}/u, '$1'));
}

function whatItPrinted(lines: readonly string[] = [], paint: Paint): string[] {
  if (lines.length === 0) return [];
  return [paint.quiet('        console output:'), ...lines.map((line) => paint.quiet(`        │ ${line}`))];
}

function firstLine(failure: Failure): string {
  const [difference] = differencesBeside(failure);
  return difference ? differenceInWords(difference) : failure.message.split('\n')[0]!;
}

/** It comes last, because its address can take many lines. */
function linkOn(failure: Pick<Failure, 'message'>, paint: Paint): string[] {
  const { way } = extractLink(failure);
  if (!way) return [];
  const address = `${paint.site ?? usualSite}${way.to}`;
  const short = paint.link?.(way.label, address);
  return short === undefined
    ? [`        ${way.label} (needs npm start):`, `        ${address}`]
    : [`        ${short} (needs npm start)`];
}

/** Each argument, and what the call gave. */
function wholeCall({ name, given, result, threw }: Call): string[] {
  const lines = given.map((argument) => `  ${argument.name ?? 'argument'}: ${showPlain(argument.value)}`);
  if (threw !== undefined) lines.push(`  threw ${threw}`);
  else if (result !== undefined) lines.push(`  returned ${showPlain(result)}`);
  return indent([`${name}:`, ...lines].join('\n'));
}

const indent = (text: string): string[] => text.split('\n').map((line) => `        ${line}`);

function describe(failure: Failure, exercise: ExerciseId, paint: Paint, columns: number): string[] {
  const { differences = [], moreDifferences = 0, line, column, frame } = failure;
  const out = indent(`${paint.bad(failureLabel(failure))}: ${explainFailure(failure)}`);
  if (differences.length > 1)
    out.push(...differences.flatMap((difference) => indent(`  ${differenceInWords(difference)}`)));
  if (moreDifferences > 0) out.push(...indent(`  … and ${moreDifferences} more`));
  if (line !== undefined) {
    const place = `exercises/${answerFile(exercise)}:${line}${column === undefined ? '' : `:${column}`}`;
    out.push(`        ${paint.quiet(place)}`);
  }
  // A mark below the code shows the column, so code is cut off instead of wrapped.
  for (const code of frame?.split('\n') ?? []) out.push(...indent(paint.quiet(cut(code, columns - 8))));
  return out;
}

const cut = (line: string, columns: number): string =>
  line.length <= columns ? line : `${line.slice(0, columns - 1)}…`;
