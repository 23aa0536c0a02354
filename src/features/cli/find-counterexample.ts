import { existsSync } from 'node:fs';
import { exerciseSystemOf } from '../../systems/harness/index.ts';
import { exerciseFilePaths, readStub } from '../../grading/cli/catalogue.ts';
import { readText } from '../../lib/node/read-text.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { collectSolutions, type SolutionSources } from '../exercise/run-in-sandbox.ts';
import { describeCounterexample } from '../exercise/counterexample.ts';
import { createNodeProgramRunner } from './node-program-runner.ts';

/**
 * Runs the solution in `exercises/` in its simulated system, and describes a run that violates an invariant,
 * if there is one.
 */
export const findCounterexampleOnDisk = async (
  exercise: ExerciseId,
  course: string,
): Promise<string | undefined> =>
  describeCounterexample(exercise, solutionsFor(exercise, course), await createNodeProgramRunner());

/**
 * The solutions that run in an exercise's system. The reference solution stands in for any that isn't
 * started.
 */
function solutionsFor(exercise: ExerciseId, course: string): SolutionSources {
  const read = (id: ExerciseId) => {
    const { answer } = exerciseFilePaths(id, course);
    return existsSync(answer) ? readText(answer) : undefined;
  };
  const others = (exerciseSystemOf(exercise).also ?? []).filter((id) => read(id) !== readStub(id, course));
  return Object.assign(
    {},
    ...[...others, exercise].map((id) => collectSolutions(id, read)),
  ) as SolutionSources;
}
