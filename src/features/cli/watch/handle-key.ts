import type { CatalogueExercise } from '../../../catalogue/catalogue.ts';
import type { ExerciseId } from '../../../grading/verdict/verdict.ts';
import {
  exercisesMatchingFilter,
  nextUnsolvedExercise,
  type ExerciseListState,
  type PendingReset,
  type WatchState,
} from './watch-state.ts';

/** The operations that need the disk or the process. */
export interface WatchActions {
  open(exercise: CatalogueExercise): void;
  revealHint(): void;
  isEdited(id: ExerciseId): boolean;
  reset(id: ExerciseId): void;
  quit(): void;
}

/** Applies one key press to the state. */
export function handleKey(state: WatchState, key: string, actions: WatchActions): void {
  const { list, pendingReset } = state;
  state.notice = undefined;
  if (pendingReset) handleResetKey(state, pendingReset, key, actions);
  else if (list) handleListKey(state, list, key, actions);
  else handleExerciseKey(state, key, actions);
}

/** Pasted text is never a command. It can only go into the search. */
export function handlePaste(state: WatchState, text: string, actions: WatchActions): void {
  if (state.list?.isTyping) for (const character of text) handleKey(state, character, actions);
}

/**
 * Learners type into this window by mistake, so ordinary text must not confirm a reset. With `y` and Enter, a line
 * that ends in “every” would. That's also why the reply isn't trimmed or lowercased: “or yes”, `answerYes`.
 */
function handleResetKey(state: WatchState, pending: PendingReset, key: string, actions: WatchActions): void {
  if (key.length === 1) pending.reply += key;
  else if (key === 'backspace') pending.reply = pending.reply.slice(0, -1);
  else {
    state.pendingReset = undefined;
    if (isEnter(key) && pending.reply === 'yes') actions.reset(pending.exercise);
    else state.notice = 'Nothing was changed.';
  }
}

const isEnter = (key: string) => key === 'return' || key === 'enter';

function handleExerciseKey(state: WatchState, key: string, actions: WatchActions): void {
  state.scroll += distanceOf(key, state.pageSize);
  switch (key.toLowerCase()) {
    case 'h':
      return actions.revealHint();
    case 'n': {
      const next = nextUnsolvedExercise(state, state.current);
      if (next) return actions.open(next);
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
      return requestReset(state, state.current.id, actions);
    case 'q':
      return actions.quit();
  }
}

const nextFilter = { all: 'unsolved', unsolved: 'solved', solved: 'all' } as const;

function handleListKey(state: WatchState, list: ExerciseListState, key: string, actions: WatchActions): void {
  const selected = exercisesMatchingFilter(state, list)[list.cursor];
  /** Changes which exercises are listed, and keeps the cursor on the same one if it's still there. */
  const narrow = (change: Partial<ExerciseListState>) => {
    Object.assign(list, change);
    list.cursor = Math.max(0, exercisesMatchingFilter(state, list).indexOf(selected!));
  };

  if (isEnter(key)) {
    if (!selected) return;
    state.list = undefined;
    return actions.open(selected);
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
      return selected && requestReset(state, selected.id, actions);
    case 'escape':
    case 'l':
    case 'q':
      state.list = undefined;
  }
}

function requestReset(state: WatchState, id: ExerciseId, actions: WatchActions): void {
  if (actions.isEdited(id)) state.pendingReset = { exercise: id, reply: '' };
  // There's no code to lose: the file is the starter code already, or it's missing.
  else actions.reset(id);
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
