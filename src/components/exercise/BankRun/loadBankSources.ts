import { solutionPathInEditor } from '../../../grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../../../grading/verdict/verdict.ts';
import type { SolutionSources } from '../../../features/exercise/run-in-sandbox.ts';
import { capstoneBankExerciseId } from '../../../features/exercise/run-capstone-bank.ts';
import { progressReader } from '../../../features/progress/read-progress.ts';
import { resolveSavedDependencies } from '../../../features/exercise/resolve-solutions.ts';

/** The code that the capstone bank runs. */
export interface BankSources {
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
export async function loadBankSources(): Promise<BankSources> {
  if (progressReader().readVerdict(capstoneBankExerciseId)?.outcome !== 'solved') return { fallbacks: [] };
  const text = progressReader().newest(`exercise:${capstoneBankExerciseId}`)?.files[
    solutionPathInEditor(capstoneBankExerciseId)
  ];
  if (text === undefined) return { fallbacks: [] };
  const { parts, lent } = await resolveSavedDependencies(capstoneBankExerciseId, text);
  return { solutions: { ...parts, [capstoneBankExerciseId]: text }, fallbacks: lent.map(({ part }) => part) };
}
