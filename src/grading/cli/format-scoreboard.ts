import { stripVTControlCharacters } from 'node:util';
import { learnerSolutionPath } from '../verdict/solution-paths.ts';
import { didSolutionRun } from '../verdict/hint.ts';
import type { ExerciseId, ExerciseOutcome, TestVerdict, Verdict } from '../verdict/verdict.ts';
import { formatReferenceFallback } from '../verdict/reference-fallback.ts';
import { formatTestGroup, groupTestsForDisplay } from '../verdict/group-tests.ts';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { describeError, explainFailure, type FailureExplanation } from '../verdict/explain-failure.ts';
import {
  failureKindLabels,
  formatLaterFailures,
  formatMilestone,
  splitTrailingLink,
  testStateGlyphs,
} from '../verdict/format-verdict.ts';
import { formatPassCount } from '../verdict/format-pass-count.ts';
import { formatFileFailure, formatTestFailure, type FailureFormat } from './format-failure.ts';
import { defaultLocalServerUrl } from '../verdict/local-server-url.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import { wordWrap } from '../../lib/text/word-wrap.ts';

export interface ScoreboardChapter {
  readonly title: string;
  /** Whether the exercises that aren't started share one line. */
  readonly collapsesUntouched?: boolean;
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
    /** When its file was last saved, in milliseconds since 1970. */
    readonly editedAt?: number;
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

export interface ScoreboardOptions {
  /** The size of the terminal. */
  readonly columns?: number;
  readonly rows?: number;
  /** The next unsolved exercise after these. */
  readonly following?: NextExercise;
  /** Lines that end the output. If an exercise fails, they come before the failures instead. */
  readonly notes?: readonly string[];
  /** What this run means for exercises that were solved. They're part of the footer, so they stay in view. */
  readonly statusNotes?: readonly string[];
}

/**
 * Formats the output of `npm test`: every exercise with its state, then every failure with its explanation, and a
 * footer. The last failure's headline is always among the last `rows` lines.
 */
export function formatScoreboard(
  given: readonly ScoreboardChapter[],
  style: TerminalStyle,
  { columns = 80, rows = 24, following, notes = [], statusNotes = [] }: ScoreboardOptions = {},
): string {
  const chapters = escapeControlCharacters(given);
  // An event of a trace stays on one line, so that it can be searched for.
  const wrap = (lines: readonly string[]) =>
    lines.join('\n').replace(/^(?! *\d+ms {2}).+/gm, (line) => wordWrap(line, columns));
  const failed = failedRows(chapters);
  const last = failed.at(-1);
  const footer = [...statusNotes, ...formatFooter(chapters, following)];
  if (!last) return wrap([...formatChapters(chapters, style, columns), ...footer, ...notes]);

  const explain = (row: Row) => [...formatRow(row, style, columns), ''];
  const isAlone = chapters.flatMap(({ exercises }) => exercises).length === 1;
  const list = formatChapters(chapters, style, columns, isAlone ? [] : failed);
  // The shell's prompt takes the last row.
  const isInView = countRows(wrap([...explain(last), ...footer]), columns) < rows;
  return wrap([
    ...(notes.length > 0 && isAlone ? ['', ...notes] : []),
    ...list,
    ...(notes.length > 0 && !isAlone ? [...notes, ''] : []),
    ...(isAlone ? [] : [style.strong('Failures'), ...failed.flatMap(explain)]),
    ...(isInView ? [] : [...repeatHeadline(last.verdict, style), '']),
    ...footer,
  ]);
}

type Row = ScoreboardChapter['exercises'][number];

/** The most recently edited comes last. */
const failedRows = (chapters: readonly ScoreboardChapter[]): Row[] =>
  chapters
    .flatMap(({ exercises }) => exercises.filter(({ verdict }) => hasFailureToShow(verdict)))
    .toSorted((a, b) => (a.editedAt ?? 0) - (b.editedAt ?? 0));

/** The terminal breaks a line that's too long, such as a URL. */
const countRows = (text: string, columns: number): number =>
  stripVTControlCharacters(text)
    .split('\n')
    .reduce((count, line) => count + Math.max(1, Math.ceil(line.length / columns)), 0);

/** @param explainedLater the rows that get only their status here */
function formatChapters(
  chapters: readonly ScoreboardChapter[],
  style: TerminalStyle,
  columns: number,
  explainedLater: readonly Row[] = [],
): string[] {
  const out = [''];
  const titleWidth = Math.max(...chapters.map(({ title }) => title.length)) + 1;
  for (const { title, exercises, collapsesUntouched, scenarioCommands } of chapters) {
    const collapsed = collapsesUntouched ? exercises.filter(isUntouched) : [];
    const summary = `${formatCount(collapsed.length, 'exercise')}, not started`;
    if (collapsed.length === exercises.length && titleWidth + summary.length < columns) {
      out.push(`${style.strong(title.padEnd(titleWidth))} ${style.quiet(summary)}`);
      continue;
    }
    if (out.at(-1) !== '') out.push('');
    out.push(style.strong(title));
    if (scenarioCommands) out.push(...formatScenarioCommands(scenarioCommands, style));
    for (const row of exercises.filter((each) => !collapsed.includes(each)))
      out.push(
        ...(explainedLater.includes(row) ? [formatStatusLine(row, style)] : formatRow(row, style, columns)),
      );
    if (collapsed.length > 0)
      out.push(
        `  ${style.quiet(`○ not started: ${collapsed.map(({ verdict }) => nameOf(verdict)).join(', ')}`)}`,
      );
    out.push('');
  }
  return out.at(-1) === '' ? out : [...out, ''];
}

const nameOf = ({ exercise }: Verdict): string => exercise.split('/')[1]!;

function formatStatusLine({ verdict, total }: Row, style: TerminalStyle): string {
  const { mark, tone } = outcomeStyles[verdict.outcome];
  return `  ${style[tone](mark)} ${nameOf(verdict).padEnd(24)} ${style[tone](formatStatus(verdict, total))}`;
}

/** An exercise's status, and everything that there is to say about it. */
function formatRow(row: Row, style: TerminalStyle, columns: number): string[] {
  const { verdict, lesson, help, reward = [], isFull } = row;
  const { outcome, tests, fallbacks = [] } = verdict;
  const details = [
    ...reward,
    ...(lesson && ['failed', 'in-progress'].includes(outcome) ? [style.quiet(`Lesson: ${lesson}`)] : []),
    ...fallbacks.map((fallback) => style.quiet(formatReferenceFallback(fallback))),
    ...formatInterruption(verdict),
    ...(outcome === 'solved' ? formatStricterFailures(verdict, style, isFull) : []),
    ...(outcome === 'in-progress' ? formatTodos(tests, style, isFull) : []),
    ...(hasFailureToShow(verdict) ? formatProblems(row, style, columns - 6) : []),
    ...formatOtherOutput(row, style),
    ...(help ? formatHints(help, style) : []),
    ...formatTypeWarnings(verdict, style, isFull),
  ];
  return [formatStatusLine(row, style), ...details.map((line) => line && `      ${line}`)];
}

/** For an explanation that's so long that its beginning has scrolled away. */
function repeatHeadline(verdict: Verdict, style: TerminalStyle): string[] {
  const test = verdict.tests.find(({ failure }) => failure);
  const headline = verdict.failure
    ? describeError(verdict.failure).split('\n')[0]!
    : test && explainFailure(test.name, test.failure!).title;
  if (headline === undefined) return [];
  return [
    `The first failure in ${nameOf(verdict)}, which is explained above:`,
    `  ${style.bad('✗')} ${truncateWithEllipsis(headline, 300)}`,
  ];
}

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

/**
 * The exercise that the footer names: the last failure's, or else a started one, an untouched one, or `following`.
 */
export function nextOnScoreboard(
  chapters: readonly ScoreboardChapter[],
  following: NextExercise | undefined,
): (NextExercise & { readonly verdict?: Verdict }) | undefined {
  const counted = countedRows(chapters);
  const find = (outcome: ExerciseOutcome) => counted.find(({ verdict }) => verdict.outcome === outcome);
  const row =
    failedRows(chapters).findLast((each) => counted.includes(each)) ??
    find('in-progress') ??
    find('not-started');
  return row ? { id: row.verdict.exercise, lesson: row.lesson, verdict: row.verdict } : following;
}

function formatFooter(chapters: readonly ScoreboardChapter[], following: NextExercise | undefined): string[] {
  const counted = countedRows(chapters);
  const solved = counted.filter(({ verdict }) => verdict.outcome === 'solved').length;
  const last = failedRows(chapters).at(-1);
  const offersHint =
    last?.verdict.outcome === 'failed' && didSolutionRun(last.verdict) && !last.help?.unavailableReason;
  return [
    `${solved} of ${formatCount(counted.length, 'exercise')} solved. ${formatNextStep(nextOnScoreboard(chapters, following))}`,
    ...(offersHint ? [formatHintCommand(last.verdict, last.help)] : []),
  ];
}

function formatNextStep(next: ReturnType<typeof nextOnScoreboard>): string {
  if (!next) return 'You have solved all of them. Well done!';
  const { id, lesson, verdict } = next;
  const step = `Next: exercises/${learnerSolutionPath(id)}`;
  return lesson && (!verdict || verdict.outcome === 'not-started') ? `${step} (lesson: ${lesson})` : step;
}

const formatHintCommand = ({ exercise }: Verdict, help?: RevealedHints): string =>
  `For ${help?.hints?.length ? 'another' : 'a'} hint: npm test -- ${exercise} --hint`;

const formatInterruption = ({ interruption }: Verdict): string[] =>
  interruption ? [`The check didn’t finish. ${interruption}`] : [];

/** What a stricter suite finds in a solution that keeps its solved mark. Empty if every test passes. */
function formatStricterFailures(verdict: Verdict, style: TerminalStyle, isFull = false): string[] {
  const { failure } = verdict;
  const { open } = groupTestsForDisplay(verdict.tests);
  if (!failure && open.length === 0) return [];
  return [
    'This solution passed an earlier version of the tests, so it stays solved. The current tests are stricter:',
    ...(failure ? [`  ${describeError(failure)}`] : []),
    ...(isFull ? open : open.slice(0, 1)).flatMap(({ name, failure }) => {
      const { title, detail } = explainFailure(name, failure!);
      return [`${style.pending('!')} ${title}`, `  ${detail}`];
    }),
    ...(!isFull && open.length > 1 ? [countLaterFailures(open)] : []),
    ...(open.length > 0 ? [formatHintCommand(verdict)] : []),
  ];
}

const countLaterFailures = (failed: readonly TestVerdict[]): string =>
  `${formatLaterFailures(failed.length - 1)} (npm test lists every failure with --full)`;

function formatHints({ hints = [], unavailableReason }: RevealedHints, style: TerminalStyle): string[] {
  const lines = hints.flatMap(({ test, texts }) => [
    '',
    `${style.pending('?')} ${test}`,
    ...texts.map((hint) => `  hint: ${hint}`),
  ]);
  return unavailableReason === undefined ? lines : [...lines, '', unavailableReason];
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
    ...parts.map((part) => style.quiet(`to do: ${part}`)),
    ...formatConsoleOutput(isFull ? [] : printed, style),
  ];
}

/** Failures come first. Tests that passed and those that did not run take one line each. */
function formatProblems(row: Row, style: TerminalStyle, columns: number): string[] {
  const { folds } = groupTestsForDisplay(row.verdict.tests);
  const counts = folds.map((group) =>
    style.quiet(
      `${testStateGlyphs[group.state]} ${formatTestGroup(group)}${group.reason ? `. ${group.reason}` : ''}`,
    ),
  );
  return [...formatFailures(row, style, columns), ...(counts.length > 0 ? ['', ...counts] : [])];
}

/** Explains the file's failure or the first failed test, and counts the other failed tests. */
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
    ...(open.length > explained.length ? ['', countLaterFailures(open)] : []),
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
    verdict.outcome === 'solved' ? formatStricterFailures(verdict, style) : formatTodos(verdict.tests, style);
  return [...notes, ...lines];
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
