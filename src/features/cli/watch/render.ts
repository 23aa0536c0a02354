import colors from 'picocolors';
import wrapAnsi from 'wrap-ansi';
import {
  formatFirstProblem,
  formatStatus,
  formatTypeWarnings,
  outcomeStyles,
  type TerminalStyle,
} from '../../../grading/cli/format-scoreboard.ts';
import { learnerSolutionPath, isScenarioExercise } from '../../../grading/verdict/solution-paths.ts';
import type { ExerciseOutcome } from '../../../grading/verdict/verdict.ts';
import { wordWrap } from '../../../lib/text/word-wrap.ts';
import { describeExerciseInCore, finalReviewStep, formatLessonsToReadFirst } from '../core-path-status.ts';
import { formatReward } from '../format-reward.ts';
import { progressBar } from '../progress-bar.ts';
import type { ScreenFrame, TerminalSize } from './full-screen.ts';
import {
  exercisesMatchingFilter,
  nextUnsolvedExercise,
  type ExerciseListState,
  type WatchState,
} from './watch-state.ts';

export interface WatchRenderOptions {
  readonly paint: TerminalStyle;
  /** The commands that a scenario file can contain, listed for exercises that are scenarios. */
  readonly scenarioCommands: readonly (readonly [example: string, meaning: string])[];
}

/**
 * Lays out one frame: a header, a scrolling body, and a footer with a status line, the progress bar and the keys. It
 * also stores the page size in the state, and clamps the scroll position and the list's cursor.
 */
export function renderWatchScreen(
  state: WatchState,
  size: TerminalSize,
  options: WatchRenderOptions,
): ScreenFrame {
  const { columns, rows } = size;
  const { list } = state;
  const header = fit(list ? listHeader(state, list) : exerciseHeader(state, options.paint), columns);
  const notice = fit(noticeOf(state), columns);
  const footer = [progressLine(state, columns), ...keyLines(keysOf(state), columns)];
  const height = Math.max(1, rows - header.length - 1 - notice.length - footer.length);
  state.pageSize = height;

  const body = list
    ? listRows(state, list, columns, options.paint)
    : fit(exerciseDetails(state, columns, options), columns);
  const maxScroll = Math.max(0, body.length - height);
  const top = clamp(list ? list.cursor - Math.floor(height / 2) : state.scroll, 0, maxScroll);
  if (!list) state.scroll = top;
  const visible = Array.from({ length: height }, (_, row) => body[top + row] ?? '');
  const status = state.isGrading ? 'Grading…' : scrollStatus(top, maxScroll - top);

  // In a terminal that's too small for everything, the prompt and the keys matter most.
  const lines = [...header, ...visible, colors.dim(status), ...notice, ...footer].slice(-rows);
  return { lines, statusRow: Math.max(0, lines.length - footer.length - notice.length - 1) };
}

const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(value, max));

/** Wraps between words with a hanging indent, and then splits any word that's still too long. */
const fit = (lines: readonly string[], columns: number): string[] =>
  lines.flatMap((line) =>
    wrapAnsi(wordWrap(line.replaceAll('\t', ' '), columns), columns, {
      hard: true,
      trim: false,
      wordWrap: false,
    }).split('\n'),
  );

const scrollStatus = (above: number, below: number): string =>
  [above > 0 && `↑ ${above} more above`, below > 0 && `↓ ${below} more below`].filter(Boolean).join('  ');

function outcomeLabel(outcome: ExerciseOutcome, paint: TerminalStyle, width: number): string {
  const { mark, label, tone } = outcomeStyles[outcome];
  return paint[tone](`${mark} ${label}`.padEnd(width));
}

function exerciseHeader({ current, verdicts, path }: WatchState, paint: TerminalStyle): string[] {
  const verdict = verdicts.get(current.id)!;
  const { mark, tone } = outcomeStyles[verdict.outcome];
  return [
    `${colors.bold(current.title)}  ${paint[tone](`${mark} ${formatStatus(verdict, verdict.total)}`)}`,
    `exercises/${learnerSolutionPath(current.id)}${current.isOptional ? ' (optional)' : ''}`,
    ...(path === 'core' ? [colors.dim(describeExerciseInCore(current.id))] : []),
    '',
  ];
}

function exerciseDetails(state: WatchState, columns: number, options: WatchRenderOptions): string[] {
  const { current, help } = state;
  const verdict = state.verdicts.get(current.id)!;
  const paint: TerminalStyle = {
    ...options.paint,
    // A URL that's split across rows can't be clicked or copied.
    link: (text, url) =>
      options.paint.link?.(text, url) ?? `${text}: get the link with npm test -- ${current.id}`,
  };
  const isSolved = verdict.outcome === 'solved' && !verdict.interruption;
  const sections = [
    isSolved ? solvedMessage(state) : [],
    verdict.outcome !== 'solved' && state.solved.has(current.id)
      ? [colors.dim('It stays solved unless it fails in npm test.')]
      : [],
    isSolved ? formatReward(verdict, state.root) : [],
    verdict.outcome === 'not-started'
      ? [current.summary, '', 'Open the file in your editor. It’s graded each time you save.']
      : [],
    formatFirstProblem(verdict, paint, columns),
    current.lesson && !isSolved
      ? [
          ...(state.path === 'core' ? formatLessonsToReadFirst(current.id, state.root) : []),
          `Lesson: ${current.lesson}`,
        ].map(colors.dim)
      : [],
    isScenarioExercise(current.id) && !isSolved
      ? [
          'You can use these commands in a scenario:',
          ...options.scenarioCommands.map(([example, meaning]) => `  ${paint.pending(example)}: ${meaning}`),
        ]
      : [],
    ...(help.hints ?? []).map(({ test, texts }) => [
      `${paint.pending('Hint')} for “${test}”`,
      ...texts.map((hint) => `  ${hint}`),
    ]),
    formatTypeWarnings(verdict, paint),
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index ? ['', ...lines] : lines));
}

function solvedMessage(state: WatchState): string[] {
  const next = nextUnsolvedExercise(state, state.current);
  if (next)
    return [
      `${colors.green('Solved!')} Keep experimenting, or press n for the next exercise:`,
      `  ${next.title}`,
    ];
  const { solved, total } = countOnPath(state);
  const rest =
    solved < total
      ? 'That’s all the exercises you selected.'
      : state.path === 'core'
        ? `That’s every core exercise. ${finalReviewStep(state.root)}`
        : 'Course complete. Well done!';
  const lessons =
    state.path === 'core' && solved === total ? formatLessonsToReadFirst(undefined, state.root) : [];
  return [`${colors.green('Solved!')} ${rest}`, ...lessons];
}

function countOnPath(state: WatchState): { solved: number; total: number } {
  return {
    solved: state.counted.filter(({ id }) => state.solved.has(id)).length,
    total: state.counted.length,
  };
}

function listHeader(state: WatchState, list: ExerciseListState): string[] {
  const title = { all: 'All exercises', unsolved: 'Unsolved exercises', solved: 'Solved exercises' }[
    list.filter
  ];
  const search = list.isTyping ? `  Search: ${list.search}_` : '';
  return [`${colors.bold(title)} (${exercisesMatchingFilter(state, list).length})${search}`, ''];
}

function listRows(
  state: WatchState,
  list: ExerciseListState,
  columns: number,
  paint: TerminalStyle,
): string[] {
  const exercises = exercisesMatchingFilter(state, list);
  list.cursor = clamp(list.cursor, 0, exercises.length - 1);
  if (exercises.length === 0) return ['No exercises match.'];
  const statusWidth = '◐ in progress'.length;
  const idWidth = Math.max(...state.exercises.map(({ id }) => id.length));
  const textWidth = Math.max(1, columns - statusWidth - 4);
  return exercises.map(({ id, title }, index) => {
    const full = textWidth >= idWidth + 12 ? `${id.padEnd(idWidth)}  ${title}` : id;
    const text = full.length > textWidth ? `${full.slice(0, textWidth - 1)}…` : full;
    const status = outcomeLabel(
      state.solved.has(id) ? 'solved' : state.verdicts.get(id)!.outcome,
      paint,
      statusWidth,
    );
    return index === list.cursor ? `> ${status}  ${colors.inverse(text)}` : `  ${status}  ${text}`;
  });
}

function noticeOf({ pendingReset, notice, backups }: WatchState): string[] {
  if (pendingReset !== undefined)
    return [
      colors.yellow(`Reset ${pendingReset.exercise} to the starter code?`),
      'Your code will be saved in a backup file in the same folder.',
      `Type yes and press Enter: ${pendingReset.reply.slice(-20)}_`,
    ];
  return [...backups.slice(-1).map(backupNotice), ...(notice === undefined ? [] : [notice])].map(
    colors.yellow,
  );
}

export const backupNotice = (path: string): string => `Your previous code is saved as ${path}`;

function progressLine(state: WatchState, columns: number): string {
  const { solved, total } = countOnPath(state);
  const scope = state.path === 'core' ? 'Core module' : 'Course';
  const count = `${solved} of ${total} solved`;
  const width = Math.min(60, columns - scope.length - count.length - 2);
  return width < 5 ? count : `${scope} ${progressBar(solved, total, width)} ${count}`;
}

/** The keys that work now, each as the key, a space, and what it does. */
function keysOf({ pendingReset, list }: WatchState): string[] {
  if (pendingReset !== undefined) return ['Esc cancel'];
  if (list?.isTyping) return ['↑↓ move', 'Enter open', 'Esc clear search'];
  if (list) return ['↑↓ move', 'Enter open', '/ search', 'f filter', 'r reset', 'q back'];
  return ['h hint', 'n next', 'l list', 'r reset', 'q quit'];
}

/** Wraps between keys, never between a key and its label. */
function keyLines(keys: readonly string[], columns: number): string[] {
  const gap = '   ';
  const rows: string[][] = [];
  for (const key of keys) {
    const row = rows.at(-1);
    if (row && [...row, key].join(gap).length <= columns) row.push(key);
    else rows.push([key]);
  }
  return rows.map((row) => row.map((key) => key.replace(/^\S+/, (name) => colors.bold(name))).join(gap));
}
