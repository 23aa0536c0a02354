import { answerSystemOf, usualOf } from '../../systems/harness/index.ts';
import { runLink } from '../../grading/verdict/run-link.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { Answers, RunProgram } from './answers.ts';
import { startAnswer, type AnswerRuns } from './run.ts';

/**
 * Tells the shortest run in which an answer breaks the promise of its system. The last line leads to the picture of the
 * run, as in the message of a failure. Undefined if the usual run breaks nothing, or if there is none.
 */
export async function brokenRun(
  exercise: ExerciseId,
  answers: Answers,
  run: RunProgram,
): Promise<string | undefined> {
  const usual = usualOf(answerSystemOf(exercise));
  const runs = await new Promise<AnswerRuns | string>((resolve) =>
    startAnswer(
      exercise,
      answers,
      usual,
      run,
      (runs) => {
        if (typeof runs === 'string' || !runs.isSearching) resolve(runs);
      },
      { shortens: true },
    ),
  );
  if (typeof runs === 'string' || runs.run.judgement.kind !== 'broken') return undefined;
  const { sentence } = runs.run.judgement;
  if (!runs.shortest) return `In the simulation: ${sentence}\n${runLink(exercise, usual)}`;
  const { judgement, causes, scenario } = runs.shortest;
  return [
    `In the simulation: ${judgement.kind === 'broken' ? judgement.sentence : sentence}`,
    causes.length > 0 ? 'Minimal reproduction:' : 'It fails even without any faults.',
    ...causes.map((cause) => `  ${cause}`),
    runLink(exercise, scenario),
  ].join('\n');
}
