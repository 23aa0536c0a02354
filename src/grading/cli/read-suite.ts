import { existsSync } from 'node:fs';
import { isScenarioExercise } from '../verdict/solution-paths.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import type { SuiteFiles } from '../sandbox/compile-job.ts';
import { exerciseFilePaths, readReferenceSolution, readDependencySources } from './catalogue.ts';
import { readVariants } from './solution-patches.ts';
import { readText } from '../../lib/node/read-text.ts';

/** Reads an exercise's suite and correct solutions. */
export function readSuite(exercise: ExerciseId, root: string): SuiteFiles {
  const { suite, solution } = exerciseFilePaths(exercise, root);
  const isCompared = !isScenarioExercise(exercise) && existsSync(solution);
  return {
    suite: readText(suite),
    references: isCompared
      ? [readReferenceSolution(exercise, root), ...readVariants(exercise, root).map(({ text }) => text)]
      : [],
    dependencies: isCompared ? readDependencySources(exercise, root) : {},
  };
}
