import {
  chooseSourcesAsWritten,
  raftNodeExerciseId,
  raftServerStages,
  type SourcesAsWritten,
} from '../../grading/verdict/sources-as-written.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { SolutionSources } from './run-in-sandbox.ts';
import { resolveDependenciesInBrowser } from './grade-with-dependencies.ts';
import { createBrowserGrader } from './browser-grader.ts';
import { loadExercise } from './load-exercise.ts';
import { savedDependencies, savedSolutionWithImports } from './saved-solutions.ts';

/**
 * The saved solution to an exercise, and the dependencies that a check of it would use now.
 *
 * @throws Error if the exercise files fail to load
 */
export async function solutionsAsGraded(exercise: ExerciseId): Promise<SolutionSources> {
  const files = await loadExercise(exercise);
  const { [exercise]: text = '', ...own } = await savedDependencies({
    ...files.stubs,
    [exercise]: files.stub,
  });
  const { dependencies } = await resolveDependenciesInBrowser(text, files, own, createBrowserGrader());
  return { ...dependencies, [exercise]: text };
}

/**
 * `chooseSourcesAsWritten` for the saved solutions.
 *
 * @param edited the text in an editor, which runs even if it isn't started
 */
async function savedSourcesAsWritten(
  exercises: readonly ExerciseId[],
  edited: SolutionSources = {},
): Promise<SourcesAsWritten> {
  const stubs: Record<ExerciseId, string> = {};
  const references: Record<ExerciseId, string> = {};
  for (const exercise of exercises) {
    const files = await loadExercise(exercise);
    Object.assign(stubs, files.stubs, { [exercise]: files.stub });
    references[exercise] = files.reference;
    for (const id of Object.keys(files.stubs))
      references[id] = files.references?.[id] ?? (await loadExercise(id)).reference;
  }
  for (const id of Object.keys(edited)) delete stubs[id];
  const own = { ...(await savedDependencies(stubs)), ...edited };
  return chooseSourcesAsWritten(exercises, { own, stubs, references: { ...references, ...edited } });
}

/**
 * The code that an exercise's simulation runs.
 *
 * @param extraIds other exercises whose solutions run in the same system
 * @throws Error if the exercise files fail to load
 */
export const solutionsForSimulation = async (
  exercise: ExerciseId,
  extraIds: readonly ExerciseId[] = [],
  text: string,
): Promise<SourcesAsWritten> =>
  extraIds.length > 0 || text.includes('#exercise/')
    ? savedSourcesAsWritten([exercise, ...extraIds], { [exercise]: text })
    : { sources: { [exercise]: text }, own: [exercise], references: [] };

/**
 * The learner's Raft server for the cluster lab, or undefined if no stage is started.
 *
 * @throws Error if the exercise files fail to load
 */
export async function savedRaftServer(): Promise<SourcesAsWritten | undefined> {
  // Most readers have saved no stage, and needn't download the exercise.
  const saved = await Promise.all(raftServerStages.map(savedSolutionWithImports));
  if (!saved.some(Boolean)) return undefined;
  const chosen = await savedSourcesAsWritten([raftNodeExerciseId]);
  return raftServerStages.some((stage) => chosen.own.includes(stage)) ? chosen : undefined;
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
