import type { CatalogueExercise } from '../../../catalogue/catalogue.ts';
import type { ExerciseId } from '../../../grading/verdict/verdict.ts';
import { describeFsError } from '../../../lib/node/fs-error.ts';
import { isExerciseFileEdited, resetExercise } from '../reset-exercise.ts';
import { loadRevealedHints } from '../revealed-hints.ts';
import {
  exercisesMatchingFilter,
  nextUnsolvedExercise,
  type ExerciseListState,
  type PendingReset,
  type WatchState,
} from './watch-state.ts';

/** Applies one key press to the state. */
export function handleKey(state: WatchState, key: string): void {
  const { list, pendingReset } = state;
  state.notice = undefined;
  if (pendingReset) handleResetKey(state, pendingReset, key);
  else if (list) handleListKey(state, list, key);
  else handleExerciseKey(state, key);
}

/** Pasted text is never a command. It can only go into the search. */
export function handlePaste(state: WatchState, text: string): void {
  if (state.list?.isTyping) for (const character of text) handleKey(state, character);
}

/**
 * Learners type into this window by mistake, so ordinary text must not confirm a reset. With `y` and Enter, a line
 * that ends in “every” would. That's also why the reply isn't trimmed or lowercased: “or yes”, `answerYes`.
 */
function handleResetKey(state: WatchState, pending: PendingReset, key: string): void {
  if (key.length === 1) pending.reply += key;
  else if (key === 'backspace') pending.reply = pending.reply.slice(0, -1);
  else {
    state.pendingReset = undefined;
    if (isEnter(key) && pending.reply === 'yes') reset(state, pending.exercise);
    else state.notice = 'Nothing was changed.';
  }
}

const isEnter = (key: string) => key === 'return' || key === 'enter';

function handleExerciseKey(state: WatchState, key: string): void {
  state.scroll += distanceOf(key, state.pageSize);
  switch (key.toLowerCase()) {
    case 'h':
      return revealHint(state);
    case 'n': {
      const next = nextUnsolvedExercise(state, state.current);
      if (next) return openExercise(state, next);
      state.notice = state.solved.has(state.current.id)
        ? 'There are no unsolved exercises left.'
        : 'This is the only unsolved exercise left.';
      return;
    }
    case 'l':
      state.list = {
        cursor: state.exercises.indexOf(state.current),
        filter: 'all',
        search: '',
        isTyping: false,
      };
      return;
    case 'r':
      return requestReset(state, state.current.id);
    case 'q':
      return process.exit(0);
  }
}

const nextFilter = { all: 'unsolved', unsolved: 'solved', solved: 'all' } as const;

function handleListKey(state: WatchState, list: ExerciseListState, key: string): void {
  const selected = exercisesMatchingFilter(state, list)[list.cursor];
  /** Changes which exercises are listed, and keeps the cursor on the same one if it's still there. */
  const narrow = (change: Partial<ExerciseListState>) => {
    Object.assign(list, change);
    list.cursor = Math.max(0, exercisesMatchingFilter(state, list).indexOf(selected!));
  };

  if (isEnter(key)) {
    if (!selected) return;
    state.list = undefined;
    return openExercise(state, selected);
  }
  if (list.isTyping) {
    if (key === 'escape') return narrow({ search: '', isTyping: false });
    if (key === 'backspace') return narrow({ search: list.search.slice(0, -1) });
    if (key.length === 1) return narrow({ search: list.search + key });
  }
  list.cursor += distanceOf(key, state.pageSize);
  switch (key.toLowerCase()) {
    case '/':
      return narrow({ isTyping: true });
    case 'f':
      return narrow({ filter: nextFilter[list.filter] });
    case 'r':
      return selected && requestReset(state, selected.id);
    case 'escape':
    case 'l':
    case 'q':
      state.list = undefined;
  }
}

function requestReset(state: WatchState, id: ExerciseId): void {
  if (isExerciseFileEdited(id, state.root)) state.pendingReset = { exercise: id, reply: '' };
  // There's no code to lose: the file is the starter code already, or it's missing.
  else reset(state, id);
}

function reset(state: WatchState, id: ExerciseId): void {
  try {
    // The file watcher notices the change and regrades the exercise.
    const result = resetExercise(id, state.root);
    if (result.kind === 'replaced') {
      state.backups.push(result.backup);
      if (result.wasSolved) state.notice = `${id} is no longer solved.`;
    } else state.notice = `${id} ${result.kind === 'created' ? 'now' : 'already'} contains the starter code.`;
  } catch (error) {
    const problem = describeFsError(error);
    if (problem === undefined) throw error;
    state.notice = `${problem} Your code wasn’t changed.`;
  }
}

export function openExercise(state: WatchState, exercise: CatalogueExercise): void {
  state.current = exercise;
  state.help = loadRevealedHints(state.root, state.verdicts.get(exercise.id)!, exercise.hints);
  state.scroll = 0;
}

function revealHint(state: WatchState): void {
  const verdict = state.verdicts.get(state.current.id)!;
  state.help = loadRevealedHints(state.root, verdict, state.current.hints, true);
  state.notice = state.help.unavailableReason;
  // Hints are at the end of the details.
  if (state.help.hints?.length) state.scroll = Infinity;
}

/** How many lines a key moves down. Negative for up, and 0 for a key that doesn't move. */
function distanceOf(key: string, pageSize: number): number {
  const distances: Readonly<Record<string, number>> = {
    up: -1,
    k: -1,
    down: 1,
    j: 1,
    pageup: -pageSize,
    pagedown: pageSize,
    ' ': pageSize,
    home: -Infinity,
    g: -Infinity,
    end: Infinity,
    G: Infinity,
  };
  return distances[key] ?? 0;
}
