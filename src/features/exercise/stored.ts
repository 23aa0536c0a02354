import { editorPath } from '../../grading/verdict/answer-file.ts';
import type { Parts } from '../../grading/verdict/dependencies.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { reading } from '../progress/read-progress.ts';
import { collectAnswers, type Answers } from './answers.ts';

/** The last stored version of the learner’s answer to an exercise, and of the answers that it imports. */
export const storedAnswer = (exercise: ExerciseId): Answers | undefined =>
  collectAnswers(
    exercise,
    (exercise) => reading().newest(`exercise:${exercise}`)?.files[editorPath(exercise)],
  );

/** The exercise whose answer the servers of the cluster lab run. */
export const nodeExercise: ExerciseId = 'raft/raft-node';
export const storedNode = () => storedAnswer(nodeExercise);

/** The learner's answers to these exercises, as last stored. @param stubs used for exercises that were not started */
export const storedParts = (stubs: Parts): Parts =>
  Object.fromEntries(
    Object.entries(stubs).map(([part, stub]) => {
      const path = editorPath(part);
      return [part, reading().readFiles(`exercise:${part}`, { [path]: stub })[path]!];
    }),
  );
