import type { ResolvedDependencies } from '../../grading/verdict/reference-fallback.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { progressReader } from '../progress/read-progress.ts';
import type { SolutionSources } from './run-in-sandbox.ts';
import { resolveDependenciesInBrowser } from './grade-with-dependencies.ts';
import { createBrowserGrader } from './browser-grader.ts';
import { loadExercise } from './load-exercise.ts';
import { savedSolutionWithImports, savedDependencies } from './saved-solutions.ts';

/**
 * Resolves the dependencies that a check of this solution would use now.
 *
 * @throws Error if the exercise files fail to load
 */
export async function resolveSavedDependencies(
  exercise: ExerciseId,
  solution: string,
): Promise<ResolvedDependencies> {
  const files = await loadExercise(exercise);
  return resolveDependenciesInBrowser(
    solution,
    files,
    await savedDependencies(files.dependencies),
    createBrowserGrader(),
  );
}

/**
 * The solutions that a simulation needs. An import that doesn't pass its own tests is replaced by the
 * reference solution.
 *
 * @param also other exercises whose saved solutions run in the same system, if their latest check passed
 */
export async function solutionsForSimulation(
  exercise: ExerciseId,
  also: readonly ExerciseId[] = [],
  text: string,
): Promise<SolutionSources> {
  const dependencies = text.includes('#exercise/')
    ? (await resolveSavedDependencies(exercise, text)).dependencies
    : {};
  // A bug in another exercise's code would be blamed on this exercise's solution.
  const solved = also.filter((other) => progressReader().readVerdict(other)?.outcome === 'solved');
  const saved = await Promise.all(solved.map(savedSolutionWithImports));
  return {
    ...Object.assign({}, ...saved),
    ...dependencies,
    [exercise]: text,
  };
}

/**
 * Calls `start` when the promise resolves, unless it's canceled first.
 *
 * @returns a function that cancels the wait, or stops what was started
 */
export function startWhenReady<Value>(
  input: Promise<Value>,
  start: (input: Value) => () => void,
): () => void {
  let isCanceled = false;
  let stop = () => {};
  input.then(
    (input) => {
      if (!isCanceled) stop = start(input);
    },
    () => {}, // An explicit check reports load errors.
  );
  return () => {
    isCanceled = true;
    stop();
  };
}
