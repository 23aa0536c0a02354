import { editorPath } from '../../../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../../../grading/verdict/verdict.ts';
import type { Answers } from '../../../features/exercise/answers.ts';
import { bankExercise } from '../../../features/exercise/bank-run.ts';
import { reading } from '../../../features/progress/read-progress.ts';
import { lendNow } from '../../../features/exercise/current-solutions.ts';

/** The bank that runs, and whose it is. */
export interface OpenedBank {
  /** All its answers; undefined if the learner has not solved the last step, and the course’s bank runs. */
  readonly answers?: Answers;
  /** The answers that are the course’s. */
  readonly lent: readonly ExerciseId[];
}

/** The learner’s bank, with the same parts as in a check. @throws Error if they cannot be loaded */
export async function openBank(): Promise<OpenedBank> {
  if (reading().readVerdict(bankExercise)?.outcome !== 'solved') return { lent: [] };
  const text = reading().newest(`exercise:${bankExercise}`)?.files[editorPath(bankExercise)];
  if (text === undefined) return { lent: [] };
  const { parts, lent } = await lendNow(bankExercise, text);
  return { answers: { ...parts, [bankExercise]: text }, lent: lent.map(({ part }) => part) };
}
