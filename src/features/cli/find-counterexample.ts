import { existsSync } from 'node:fs';
import { exerciseFilePaths, readReferenceSolution } from '../../grading/cli/catalogue.ts';
import { readText } from '../../lib/node/read-text.ts';
import type { ExerciseId, ReferenceFallback } from '../../grading/verdict/verdict.ts';
import { collectSolutions, type SolutionSources } from '../exercise/run-in-sandbox.ts';
import { linkToCounterexample } from '../exercise/counterexample.ts';
import { createNodeProgramRunner } from './node-program-runner.ts';

/**
 * Runs the solution in `exercises/` in its simulated system, and links to a run that violates an invariant,
 * if there is one.
 *
 * @param fallbacks the imports that were graded with the reference solution, which the simulation uses too
 */
export const findCounterexampleOnDisk = async (
  exercise: ExerciseId,
  course: string,
  fallbacks: readonly ReferenceFallback[] = [],
): Promise<string | undefined> =>
  linkToCounterexample(exercise, solutionsFor(exercise, course, fallbacks), await createNodeProgramRunner());

/**
 * The solution and its imports. The reference stands in for the other exercises of its system, because a bug in
 * one of them would be blamed on this one.
 */
function solutionsFor(
  exercise: ExerciseId,
  course: string,
  fallbacks: readonly ReferenceFallback[],
): SolutionSources {
  const read = (id: ExerciseId) => {
    if (fallbacks.some((fallback) => fallback.exercise === id)) return readReferenceSolution(id, course);
    const { answer } = exerciseFilePaths(id, course);
    return existsSync(answer) ? readText(answer) : undefined;
  };
  return collectSolutions(exercise, read) ?? {};
}
