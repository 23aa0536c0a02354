import { existsSync } from 'node:fs';
import { answerSystemOf } from '../../systems/harness/index.ts';
import { filesOf, readStub } from '../../grading/cli/catalogue.ts';
import { readText } from '../../lib/node/read-text.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { collectAnswers, type Answers } from '../exercise/answers.ts';
import { brokenRun } from '../exercise/counterexample.ts';
import { openRunner } from './runner.ts';

/** Tells how the answer on disk breaks the promise of its system: see `brokenRun`. */
export const brokenRunOnDisk = async (exercise: ExerciseId, course: string): Promise<string | undefined> =>
  brokenRun(exercise, answersFor(exercise, course), await openRunner());

/** The answers that take part in the system of an exercise. For a stub, the reference does its part. */
function answersFor(exercise: ExerciseId, course: string): Answers {
  const read = (id: ExerciseId) => {
    const { answer } = filesOf(id, course);
    return existsSync(answer) ? readText(answer) : undefined;
  };
  const others = (answerSystemOf(exercise).also ?? []).filter((id) => read(id) !== readStub(id, course));
  return Object.assign({}, ...[...others, exercise].map((id) => collectAnswers(id, read))) as Answers;
}
