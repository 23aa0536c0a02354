import { learnerSolutionPath } from '../verdict/solution-paths.ts';
import { didSolutionRun } from '../verdict/hint.ts';
import type { ExerciseId, ExerciseOutcome, TestVerdict, Verdict } from '../verdict/verdict.ts';
import { formatReferenceFallback } from '../verdict/reference-fallback.ts';
import { formatTestGroup, groupTestsForDisplay } from '../verdict/group-tests.ts';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { describeError, explainFailure, type FailureExplanation } from '../verdict/explain-failure.ts';
import {
  failureKindLabels,
  formatMilestone,
  splitTrailingLink,
  testStateGlyphs,
} from '../verdict/format-verdict.ts';
import { formatPassCount } from '../verdict/format-pass-count.ts';
import { formatFileFailure, formatTestFailure, type FailureFormat } from './format-failure.ts';
import { defaultLocalServerUrl } from '../verdict/local-server-url.ts';
import { wordWrap } from '../../lib/text/word-wrap.ts';

export interface ScoreboardChapter {
  readonly title: string;
  /** Whether the chapter takes a single line while none of its exercises is started. */
  readonly collapsesIfUntouched?: boolean;
  /** The scenario commands and their meanings. Present if the learner needs them. */
  readonly scenarioCommands?: readonly (readonly [line: string, meaning: string])[];
  /** Whether its exercises are left out of the total, and never suggested as the next one. */
  readonly isOptional?: boolean;
  readonly exercises: readonly {
    readonly verdict: Verdict;
    /** The number of tests in the suite, which the verdict of an aborted run might not include. */
    readonly total: number;
    /** The path of its lesson, relative to the repository's root. */
    readonly lesson?: string;
    readonly help?: RevealedHints;
    /** Lines about what a solved exercise offers. */
    readonly reward?: readonly string[];
    /** A link to a simulated run of the solution, from `runLink`. */
    readonly run?: string;
    /** Whether to explain every failed test, with its values unfolded. */
    readonly isFull?: boolean;
  }[];
}

/** The hints to print for an exercise. */
export interface RevealedHints {
  /** All hints revealed so far, by test. */
  readonly hints?: readonly { readonly test: string; readonly texts: readonly string[] }[];
  /** Why no further hint is available. */
  readonly unavailableReason?: string;
}

type Tone = 'good' | 'bad' | 'pending' | 'quiet' | 'strong';

/** Functions that style terminal text. Use identity functions for no colors. */
export interface TerminalStyle extends Readonly<Record<Tone, (text: string) => string>> {
  /** Formats a hyperlink. Returns undefined if the terminal doesn't support them. */
  readonly link?: (text: string, url: string) => string | undefined;
  /** The URL of `npm start`, if it isn't the default. */
  readonly site?: string;
}

export const outcomeStyles: Record<ExerciseOutcome, { mark: string; label: string; tone: Tone }> = {
  'not-started': { mark: '○', label: 'not started', tone: 'quiet' },
  'in-progress': { mark: '◐', label: 'in progress', tone: 'pending' },
  solved: { mark: '●', label: 'solved', tone: 'good' },
  failed: { mark: '✗', label: 'failed', tone: 'bad' },
};

/** An exercise's status in a few words: `solved`, `3 of 5 tests pass` or `does not compile`. */
export function formatStatus(
  { outcome, passed, failure, tests, interruption }: Verdict,
  total: number,
): string {
  if (interruption) return outcome === 'solved' ? 'solved earlier, check unfinished' : 'check unfinished';
  if (outcome === 'solved' || outcome === 'not-started') return outcomeStyles[outcome].label;
  return failure
    ? failureKindLabels[failure.kind]
    : (formatMilestone({ tests }) ?? formatPassCount(passed, total));
}

/**
 * Formats the output of `npm test`: every exercise with its state, and every failure with its explanation.
 *
 * @param columns the width of the terminal
 * @param following the next unsolved exercise after these
 */
export function formatScoreboard(
  given: readonly ScoreboardChapter[],
  style: TerminalStyle,
  columns = 80,
  following?: NextExercise,
): string {
  const chapters = escapeControlCharacters(given);
  const out: string[] = [''];
  const all = countedRows(chapters).map(({ verdict }) => verdict);
  const titleWidth = Math.max(...chapters.map(({ title }) => title.length)) + 1;
  for (const chapter of chapters) {
    if (chapter.collapsesIfUntouched && chapter.exercises.every(isUntouched)) {
      const count = chapter.exercises.length;
      const summary = `${count} ${count === 1 ? 'exercise' : 'exercises'}, not started`;
      out.push(`${style.strong(chapter.title.padEnd(titleWidth))} ${style.quiet(summary)}`);
      continue;
    }
    if (out.at(-1) !== '') out.push('');
    out.push(style.strong(chapter.title));
    if (chapter.scenarioCommands) out.push(...formatScenarioCommands(chapter.scenarioCommands, style));
    for (const exercise of chapter.exercises) {
      const { verdict, total } = exercise;
      const { mark, tone } = outcomeStyles[verdict.outcome];
      const name = verdict.exercise.split('/')[1]!.padEnd(24);
      out.push(`  ${style[tone](mark)} ${name} ${style[tone](formatStatus(verdict, total))}`);
      for (const line of exercise.reward ?? []) out.push(`      ${line}`);
      if (exercise.lesson && ['failed', 'in-progress'].includes(verdict.outcome))
        out.push(style.quiet(`      Lesson: ${exercise.lesson}`));
      for (const fallback of verdict.fallbacks ?? [])
        out.push(style.quiet(`      ${formatReferenceFallback(fallback)}`));
      out.push(...formatInterruption(verdict).map((line) => `      ${line}`));
      if (verdict.outcome === 'solved') out.push(...newRequirements(verdict, style));
      if (hasFailureToShow(verdict)) out.push(...formatProblems(exercise, style, columns));
      else if (verdict.outcome === 'in-progress')
        out.push(...formatTodos(verdict.tests, style, exercise.isFull));
      out.push(...formatOtherOutput(exercise, style).map((line) => `      ${line}`));
      if (exercise.help) out.push(...formatHints(exercise.help, style));
      out.push(...formatTypeWarnings(verdict, style, exercise.isFull).map((line) => `      ${line}`));
    }
    out.push('');
  }
  if (out.at(-1) !== '') out.push('');
  const solved = all.filter(({ outcome }) => outcome === 'solved').length;
  out.push(
    `${solved} of ${all.length} ${all.length === 1 ? 'exercise' : 'exercises'} solved. ${formatNextStep(nextOnScoreboard(chapters, following))}`,
  );
  // An event of a trace stays on one line, so that it can be searched for.
  return out.join('\n').replace(/^(?! *\d+ms {2}).+/gm, (line) => wordWrap(line, columns));
}

type Row = ScoreboardChapter['exercises'][number];

const isUntouched = ({ verdict }: Row) => verdict.outcome === 'not-started';

/** Starter code with a bug fails a test, although its exercise isn't started. */
const hasFailureToShow = ({ outcome, tests }: Verdict): boolean =>
  outcome === 'failed' || (outcome === 'not-started' && tests.some(({ failure }) => failure));

/** An exercise, and the path of its lesson. */
export interface NextExercise {
  readonly id: ExerciseId;
  readonly lesson?: string;
}

const countedRows = (chapters: readonly ScoreboardChapter[]) =>
  chapters.flatMap(({ exercises, isOptional }) => (isOptional ? [] : exercises));

/** The exercise that the scoreboard's last line names: a started one, or else an untouched one, or else `following`. */
export function nextOnScoreboard(
  chapters: readonly ScoreboardChapter[],
  following: NextExercise | undefined,
): (NextExercise & { readonly verdict?: Verdict }) | undefined {
  const find = (...outcomes: readonly ExerciseOutcome[]) =>
    countedRows(chapters).find(({ verdict }) => outcomes.includes(verdict.outcome));
  const row = find('failed', 'in-progress') ?? find('not-started');
  return row ? { id: row.verdict.exercise, lesson: row.lesson, verdict: row.verdict } : following;
}

function formatNextStep(next: ReturnType<typeof nextOnScoreboard>): string {
  if (!next) return 'You have solved all of them. Well done!';
  const { id, lesson, verdict } = next;
  const step = `Next: exercises/${learnerSolutionPath(id)}`;
  if (!verdict || verdict.outcome === 'not-started') return lesson ? `${step} (lesson: ${lesson})` : step;
  return verdict.outcome === 'failed' && didSolutionRun(verdict)
    ? `${step}\nFor a hint: npm test -- ${id} --hint`
    : step;
}

const formatInterruption = ({ interruption }: Verdict): string[] =>
  interruption ? [`The check didn’t finish. ${interruption}`] : [];

/** What a stricter suite finds in a solution that keeps its solved mark. Empty if every test passes. */
function newRequirements({ exercise, failure, tests }: Verdict, style: TerminalStyle): string[] {
  const { open } = groupTestsForDisplay(tests);
  if (!failure && open.length === 0) return [];
  return [
    '      This solution passed an earlier version of the tests, so it stays solved. It doesn’t meet a new requirement:',
    ...(failure ? [`        ${describeError(failure)}`] : []),
    ...open.flatMap(({ name, failure }) => {
      const { title, detail } = explainFailure(name, failure!);
      return [`      ${style.pending('!')} ${title}`, `        ${detail}`];
    }),
    ...(open.length > 0 ? [`      For a hint: npm test -- ${exercise} --hint`] : []),
  ];
}

function formatHints({ hints = [], unavailableReason }: RevealedHints, style: TerminalStyle): string[] {
  const lines = hints.flatMap(({ test, texts }) => [
    `      ${style.pending('?')} ${test}`,
    ...texts.map((hint) => `        hint: ${hint}`),
    '',
  ]);
  return unavailableReason === undefined ? lines : [...lines, `      ${unavailableReason}`, ''];
}

const formatScenarioCommands = (
  commands: NonNullable<ScoreboardChapter['scenarioCommands']>,
  style: TerminalStyle,
): string[] => [
  style.quiet('  You can use these commands in a scenario:'),
  ...commands.map(([line, meaning]) => `    ${style.pending(`\`${line}\``)}: ${style.quiet(meaning)}`),
  '',
];

/** @param isFull leaves out the console output, because `formatOtherOutput` then has it */
function formatTodos(tests: readonly TestVerdict[], style: TerminalStyle, isFull = false): string[] {
  const parts = [...new Set(tests.flatMap((test) => (test.todo === undefined ? [] : [test.todo])))];
  const { printed } = tests.find(({ todo }) => todo !== undefined) ?? {};
  return [
    ...parts.map((part) => style.quiet(`      to do: ${part}`)),
    ...formatConsoleOutput(isFull ? [] : printed, style).map((line) => `      ${line}`),
  ];
}

/** Failures come first. Tests that passed and those that did not run take one line each. */
function formatProblems(row: Row, style: TerminalStyle, columns: number): string[] {
  const { folds } = groupTestsForDisplay(row.verdict.tests);
  const out = formatFailures(row, style, columns - 6).map((line) => line && `      ${line}`);
  if (folds.length > 0) out.push('');
  for (const group of folds) {
    out.push(
      style.quiet(
        `      ${testStateGlyphs[group.state]} ${formatTestGroup(group)}${group.reason ? `. ${group.reason}` : ''}`,
      ),
    );
  }
  return [...out, ''];
}

/** Explains the file's failure or the first failed test, and names the other failed tests. */
function formatFailures(
  { verdict, run, isFull = false }: Pick<Row, 'verdict' | 'run' | 'isFull'>,
  style: TerminalStyle,
  columns: number,
): string[] {
  const { exercise, failure, tests, printed } = verdict;
  const { open } = groupTestsForDisplay(tests);
  const format: FailureFormat = {
    path: `exercises/${learnerSolutionPath(exercise)}`,
    columns,
    style,
    isFull,
  };
  const explained = isFull ? open : open.slice(0, 1);
  const others = open.slice(explained.length);
  const simulation = splitTrailingLink({ message: `\n${run ?? ''}` }).link;
  return [
    ...(failure ? formatFileFailure(failure, format) : []),
    ...formatConsoleOutput(printed, style),
    ...explained.flatMap(({ name, failure, printed }) => [
      '',
      ...formatTestFailure(name, failure!, format),
      ...formatConsoleOutput(printed, style),
      ...(!isFull && printed?.some((line) => line.startsWith('… '))
        ? [style.quiet(`  For more of the output: npm test -- ${exercise} --full`)]
        : []),
      ...formatLink(explainFailure(name, failure!).link, style),
    ]),
    ...(simulation ? ['', ...formatLink(simulation, style)] : []),
    ...(others.length > 0
      ? ['', `${others.length} more ${others.length === 1 ? 'test fails' : 'tests fail'}:`]
      : []),
    ...others.map(({ name }) => `${style.bad('✗')} ${name}`),
  ];
}

/** The details that watch mode shows, without indentation: the failures, or else what's left to do. */
export function formatFirstProblem(given: Verdict, style: TerminalStyle, columns: number): string[] {
  const verdict = escapeControlCharacters(given);
  const notes = [
    ...(verdict.fallbacks ?? []).map((fallback) => style.quiet(formatReferenceFallback(fallback))),
    ...formatInterruption(verdict),
  ];
  if (hasFailureToShow(verdict)) {
    const lines = formatFailures({ verdict }, style, columns);
    return [...notes, ...(lines[0] === '' ? lines.slice(1) : lines)];
  }
  const lines =
    verdict.outcome === 'solved' ? newRequirements(verdict, style) : formatTodos(verdict.tests, style);
  // The indentation can follow a color code.
  return [...notes, ...lines.map((line) => line.replace(/^(\p{Cc}\[\d+m)? {6}/u, '$1'))];
}

const maxTypeWarnings = 3;

/** The type errors, without indentation. Print them after the failures and the hints, which matter more. */
export function formatTypeWarnings(
  { exercise, typeWarnings = [] }: Verdict,
  style: TerminalStyle,
  isFull = false,
): string[] {
  const shown = escapeControlCharacters(isFull ? typeWarnings : typeWarnings.slice(0, maxTypeWarnings));
  const more = typeWarnings.length - shown.length;
  const path = `exercises/${learnerSolutionPath(exercise)}`;
  return [
    ...shown.flatMap(({ line, column, message }) => [
      `${style.pending('type warning')}: ${message}`,
      ...(line === undefined ? [] : [style.quiet(`  ${path}:${line}:${column}`)]),
    ]),
    ...(more > 0 ? [style.quiet(`… and ${more} more. To list them: npm test -- ${exercise} --full`)] : []),
  ];
}

/** With `--full`, the output that no failure has shown. */
function formatOtherOutput({ verdict, isFull }: Row, style: TerminalStyle): string[] {
  if (!isFull) return [];
  return [
    ...(hasFailureToShow(verdict) ? [] : formatConsoleOutput(verdict.printed, style)),
    ...verdict.tests.flatMap(({ name, failure, printed }) =>
      failure ? [] : formatConsoleOutput(printed, style, `console output of “${name}”`),
    ),
  ];
}

function formatConsoleOutput(
  lines: readonly string[] = [],
  style: TerminalStyle,
  title = 'console output',
): string[] {
  if (lines.length === 0) return [];
  return [style.quiet(`  ${title}:`), ...lines.map((line) => style.quiet(`  │ ${line}`))];
}

/** Prints a failure's link. It comes last, because the URL can take many lines. */
function formatLink(link: FailureExplanation['link'], style: TerminalStyle): string[] {
  if (!link) return [];
  const url = `${style.site ?? defaultLocalServerUrl}${link.to}`;
  const short = style.link?.(link.label, url);
  return short === undefined
    ? [`  ${link.label} (needs npm start):`, `  ${url}`]
    : [`  ${short} (needs npm start)`];
}
