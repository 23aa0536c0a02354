import { existsSync } from 'node:fs';
import { isScenarioExercise } from '../verdict/solution-paths.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import type { SuiteFiles } from '../sandbox/compile-job.ts';
import { exerciseFilePaths, readReferenceSolution } from '../../catalogue/catalogue.ts';
import { readText } from '../../lib/node/read-text.ts';

/** Reads an exercise's suite and reference solution. */
export function readSuite(exercise: ExerciseId, root: string): SuiteFiles {
  const { suite, solution } = exerciseFilePaths(exercise, root);
  const hasReference = !isScenarioExercise(exercise) && existsSync(solution);
  return {
    suite: readText(suite),
    ...(hasReference && { reference: readReferenceSolution(exercise, root) }),
  };
}
