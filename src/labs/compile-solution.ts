import { formatReferenceFallback } from '../grading/verdict/reference-fallback.ts';
import { timeLimitsMs } from '../grading/verdict/time-limits.ts';
import type { DependencySources } from '../grading/verdict/exercise-dependencies.ts';
import { findStaticFailure } from '../grading/verdict/static-checks.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { allowedImportsOf } from '../grading/cli/catalogue.ts';
import { resolveDependenciesOnDisk } from '../grading/cli/grade.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { withTimeLimit } from '../grading/cli/time-limit.ts';
import { buildSandboxCode } from '../grading/sandbox/process/bundle-sandbox-code.ts';
import { compileSolutionProgram } from '../grading/sandbox/compile-job.ts';
import { compileTimeoutFailure } from '../grading/sandbox/compile-timeout.ts';
import type { CompiledSolution } from './sandboxed-solution.ts';

/** The exports that the labs need from each solution. */
const requiredExports: Readonly<Record<ExerciseId, readonly string[]>> = {
  'state-machines/bank-account': ['apply', 'newAccount'],
  'capstone/fault-injection': ['applyCommand', 'components'],
  'raft/raft-node': ['createRaftNode'],
};

/**
 * Compiles a solution as the grader does. It can import only what its exercise allows.
 *
 * @throws Error with a message for the learner
 */
export async function compileSolution(
  exercise: ExerciseId,
  text: string,
  dependencies: DependencySources = {},
): Promise<CompiledSolution> {
  const mayImport = allowedImportsOf(exercise, repoRoot);
  const program = withTimeLimit(timeLimitsMs.compile, () => {
    const failure = findStaticFailure(
      exercise,
      text,
      { requiredExports: requiredExports[exercise]!, mayImport },
      dependencies,
    );
    if (failure)
      throw new Error(`${failure.line === undefined ? '' : `Line ${failure.line}: `}${failure.message}`);
    return compileSolutionProgram({ exercise, solution: text, dependencies }, { mayImport });
  });
  if (!program) throw new Error(compileTimeoutFailure.message);
  return { exercise, program, code: await buildSandboxCode('lab', 'src/labs/sandbox.entry.ts') };
}

/**
 * Compiles a solution together with the learner's solutions that it imports. Reference solutions replace the
 * unsolved ones.
 *
 * @returns the compiled solution, and in `why` a message for each replacement
 */
export async function compileWithDependencies(
  exercise: ExerciseId,
  text: string,
): Promise<{ readonly answer: CompiledSolution; readonly why: readonly string[] }> {
  const { dependencies, fallbacks } = await resolveDependenciesOnDisk(exercise, text);
  return {
    answer: await compileSolution(exercise, text, dependencies),
    why: fallbacks.map(formatReferenceFallback),
  };
}
