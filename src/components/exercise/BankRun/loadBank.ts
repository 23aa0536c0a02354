import { editorPath } from '../../../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../../../grading/verdict/verdict.ts';
import type { SolutionSources } from '../../../features/exercise/run-in-sandbox.ts';
import { bankExercise } from '../../../features/exercise/bank-run.ts';
import { reading } from '../../../features/progress/read-progress.ts';
import { currentDependencies } from '../../../features/exercise/current-solutions.ts';

/** The code that the capstone bank runs. */
export interface LoadedBank {
  /**
   * The solutions that make up the bank. Undefined until the last capstone exercise is solved: the reference
   * bank runs instead.
   */
  readonly solutions?: SolutionSources;
  /** The exercises for which the reference solution is used. */
  readonly fallbacks: readonly ExerciseId[];
}

/**
 * Loads the learner's bank, with the same dependencies as a check would use.
 *
 * @throws Error if the exercise files fail to load
 */
export async function loadBank(): Promise<LoadedBank> {
  if (reading().readVerdict(bankExercise)?.outcome !== 'solved') return { fallbacks: [] };
  const text = reading().newest(`exercise:${bankExercise}`)?.files[editorPath(bankExercise)];
  if (text === undefined) return { fallbacks: [] };
  const { parts, lent } = await currentDependencies(bankExercise, text);
  return { solutions: { ...parts, [bankExercise]: text }, fallbacks: lent.map(({ part }) => part) };
}
