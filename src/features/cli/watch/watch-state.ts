import type { CatalogueExercise } from '../../../catalogue/catalogue.ts';
import type { RevealedHints } from '../../../grading/cli/format-scoreboard.ts';
import type { ExerciseId, Verdict } from '../../../grading/verdict/verdict.ts';
import { nextUnsolved, type PathName } from '../../course/course-path.ts';

/** Everything that watch mode shows. It's updated in place, and the screen is redrawn after each change. */
export interface WatchState {
  readonly root: string;
  /** The exercises that the learner can open, in course order. */
  readonly exercises: readonly CatalogueExercise[];
  /** The latest verdict of every exercise in the course. */
  readonly verdicts: Map<ExerciseId, Verdict>;
  /** A solved exercise stays in here while its code fails, because the learner may be in the middle of an edit. */
  solved: ReadonlySet<ExerciseId>;
  readonly path: PathName;
  /** The exercises on the path, which the progress bar counts. */
  readonly counted: readonly CatalogueExercise[];
  current: CatalogueExercise;
  /** The hints revealed for the current exercise. */
  help: RevealedHints;
  /** The index of the first visible line of the exercise's details. Rendering clamps it to the valid range. */
  scroll: number;
  /** How many lines of details or list rows fit on the screen. Rendering sets it. */
  pageSize: number;
  /** Present while the exercise list is open. */
  list?: ExerciseListState;
  /** Present while the learner is asked to confirm a reset. */
  pendingReset?: PendingReset;
  /** The backup files of this session's resets. The latest one stays on the screen. */
  readonly backups: string[];
  /** Shown above the progress bar until the next key press. */
  notice?: string;
  isGrading: boolean;
}

export interface PendingReset {
  readonly exercise: ExerciseId;
  /** What the learner has typed so far. */
  reply: string;
}

export interface ExerciseListState {
  /** An index into `exercisesMatchingFilter`. */
  cursor: number;
  filter: 'all' | 'unsolved' | 'solved';
  search: string;
  /** Whether keys are being typed into the search. */
  isTyping: boolean;
}

/** The first unsolved, required exercise after `from`, wrapping around at the end. Never `from` itself. */
export function nextUnsolvedExercise(
  state: Pick<WatchState, 'exercises' | 'solved'>,
  from: CatalogueExercise,
): CatalogueExercise | undefined {
  return nextUnsolved(state.exercises, from, ({ id, isOptional }) => isOptional || state.solved.has(id));
}

/** The exercises that match the list's filter and search. */
export const exercisesMatchingFilter = (
  state: WatchState,
  { filter, search }: ExerciseListState,
): CatalogueExercise[] =>
  state.exercises.filter(
    ({ id, title }) =>
      (filter === 'all' || state.solved.has(id) === (filter === 'solved')) &&
      `${id} ${title}`.toLowerCase().includes(search.toLowerCase()),
  );
