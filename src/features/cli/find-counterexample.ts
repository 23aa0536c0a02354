import { readLearnerFile, readSourcesAsWritten } from '../../grading/cli/read-sources-as-written.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { linkToCounterexample } from '../exercise/counterexample.ts';
import { createNodeProgramRunner } from './node-program-runner.ts';

/**
 * Runs the solution in `exercises/` in its simulated system, and links to a run that violates an invariant,
 * if there is one.
 */
export async function findCounterexampleOnDisk(
  exercise: ExerciseId,
  course: string,
): Promise<string | undefined> {
  const { sources } = await readSourcesAsWritten(exercise, course);
  // Starter code with a bug runs too.
  const solutions = { ...sources, [exercise]: readLearnerFile(exercise, course) };
  return linkToCounterexample(exercise, solutions, await createNodeProgramRunner());
}
