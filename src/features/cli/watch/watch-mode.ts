/** The interactive screen of `npm run watch`. Its behavior follows the watch mode of Rustlings. */
import { statSync } from 'node:fs';
import {
  exerciseFilePaths,
  transitiveExerciseDependencies,
  type CatalogueExercise,
} from '../../../catalogue/catalogue.ts';
import type { ExerciseId, Verdict } from '../../../grading/verdict/verdict.ts';
import { isExerciseFileEdited } from '../reset-exercise.ts';
import { openFullScreen } from './full-screen.ts';
import { handleKey, handlePaste, openExercise } from './handle-key.ts';
import { backupNotice, renderWatchScreen, type WatchRenderOptions } from './render.ts';
import { nextUnsolvedExercise, type WatchState } from './watch-state.ts';

export interface WatchModeOptions
  extends WatchRenderOptions, Pick<WatchState, 'root' | 'exercises' | 'path' | 'counted' | 'solved'> {
  /** Exercises outside the path, which are shown only when the learner saves one. */
  readonly optional: readonly CatalogueExercise[];
  /** The initial verdict of every exercise in the course. */
  readonly verdicts: readonly Verdict[];
  grade(
    exercises: readonly ExerciseId[],
  ): Promise<{ readonly allVerdicts: readonly Verdict[] } & Pick<WatchState, 'solved'>>;
  /** Waits until files are saved, and returns their exercises. Saves between two calls aren't lost. */
  nextSaves(): Promise<readonly ExerciseId[]>;
}

/** Shows one exercise at a time, and regrades it on every save. Exits the process when the learner quits. */
export async function runWatchMode(options: WatchModeOptions): Promise<never> {
  const { root, exercises, optional, path, counted, solved } = options;
  const verdicts = new Map(options.verdicts.map((verdict) => [verdict.exercise, verdict]));
  const state: WatchState = {
    root,
    exercises,
    verdicts,
    solved,
    path,
    counted,
    current: startingExercise({ exercises, solved }, root),
    help: {},
    backups: [],
    scroll: 0,
    pageSize: 1,
    isGrading: false,
  };
  openExercise(state, state.current);
  const draw = openFullScreen({
    render: (size) => renderWatchScreen(state, size, options),
    onKey: (key) => handleKey(state, key),
    onPaste: (text) => handlePaste(state, text),
    onWarning: () => (state.notice = 'There’s a warning. Quit to read it.'),
  });
  // The screen disappears on exit, and its notice with it.
  process.once('exit', () => state.backups.forEach((path) => console.log(backupNotice(path))));

  for (;;) {
    const saved = await options.nextSaves();
    const before = state.current;
    state.isGrading = true;
    draw();
    // A save can also change the verdict of an exercise that imports the saved one.
    const affected = [...verdicts.keys()].filter(
      (id) =>
        saved.includes(id) || transitiveExerciseDependencies(id, root).some((part) => saved.includes(part)),
    );
    const result = await options.grade(affected);
    for (const verdict of result.allVerdicts) verdicts.set(verdict.exercise, verdict);
    state.solved = result.solved;
    state.isGrading = false;
    // Follow the learner's editor to the saved exercise, unless they opened another one in the meantime.
    const stays = state.current !== before || saved.includes(before.id);
    const followed = [...exercises, ...optional].find(
      ({ id }) => saved.includes(id) && isExerciseFileEdited(id, root),
    );
    openExercise(state, stays ? state.current : (followed ?? before));
    draw();
  }
}

/** The most recently edited exercise or, if that's solved, the next unsolved one. */
function startingExercise(state: Pick<WatchState, 'exercises' | 'solved'>, root: string): CatalogueExercise {
  const modifiedAt = ({ id }: CatalogueExercise) => statSync(exerciseFilePaths(id, root).answer).mtimeMs;
  const [latest = state.exercises[0]!] = state.exercises
    .filter(({ id }) => isExerciseFileEdited(id, root))
    .toSorted((a, b) => modifiedAt(b) - modifiedAt(a));
  return state.solved.has(latest.id) ? (nextUnsolvedExercise(state, latest) ?? latest) : latest;
}
