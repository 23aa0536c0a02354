import type { ResolvedDependencies } from '../../grading/verdict/reference-fallback.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { Answers } from './answers.ts';
import { lendInPage } from './grade-with-parts.ts';
import { pageGrader } from './grade-with-types.ts';
import { loadExercise } from './load-exercise.ts';
import { storedAnswer, storedParts } from './stored.ts';

/** The parts with which a check would grade this answer now. @throws Error if they cannot be loaded */
export async function lendNow(exercise: ExerciseId, answer: string): Promise<ResolvedDependencies> {
  const files = await loadExercise(exercise);
  return lendInPage(answer, files, storedParts(files.parts), pageGrader());
}

/** The learner's answers that take part in the run. The course lends those that this one imports, and that are not right yet. */
export async function answersNow(
  exercise: ExerciseId,
  also: readonly ExerciseId[] = [],
  text: string,
): Promise<Answers> {
  const parts = text.includes('#exercise/') ? (await lendNow(exercise, text)).parts : {};
  return { ...Object.assign({}, ...also.map((each) => storedAnswer(each))), ...parts, [exercise]: text };
}

/** Starts something with the answers as soon as they are known. @returns a function that stops it */
export function startWith<Given>(answers: Promise<Given>, start: (answers: Given) => () => void): () => void {
  let isOver = false;
  let stop = () => {};
  answers.then(
    (answers) => {
      if (!isOver) stop = start(answers);
    },
    () => {}, // a check will say what could not be loaded
  );
  return () => {
    isOver = true;
    stop();
  };
}
