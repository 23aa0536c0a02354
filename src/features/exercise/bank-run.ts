import { editorPath } from '../../grading/verdict/answer-file.ts';
import * as v from 'valibot';
import type { StormRecord } from '../../systems/bank/index.ts';
import type { PreventedBy } from '../../systems/bank/report.ts';
import { count, listOf, text } from '../../grading/sandbox/read-message.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { endedWithoutRun, runAnswers, type Answers, type RunProgram, type Told } from './answers.ts';

export const bankExercise: ExerciseId = 'capstone/under-the-storm';

/** The main file of the worker. */
const main = (isOwn: boolean, seed: number): string => `
import { tell } from '#course/page';
import { recordStorm, reference } from '#course/bank';
${
  isOwn
    ? `import { applyLine, bank, entriesAfter, parts } from '.${editorPath(bankExercise)}';
const whole = { initial: bank.initial, applyLine, entriesAfter, ...parts };`
    : 'const whole = reference;'
}
tell(recordStorm(whole, ${seed}));
`;

/**
 * Runs a storm over a bank in a worker.
 *
 * @param answers the whole bank in the learner's words; without them, the course's bank runs
 * @param tell gets the record, or a sentence that says why there is none
 * @returns a function that stops the run
 */
export function startStorm(
  answers: Answers | undefined,
  seed: number,
  run: RunProgram,
  tell: (record: StormRecord | string) => void,
): () => void {
  let isTold = false;
  const onTold = (told: Told) => {
    const { success, output } = v.safeParse(storm, told);
    if (!success) return;
    isTold = true;
    tell(output);
  };
  return runAnswers(answers ?? {}, main(answers !== undefined, seed), run, onTold, (sentence) => {
    if (!isTold) tell(sentence ?? endedWithoutRun);
  });
}

const texts = listOf(text, 100);
const amount = v.pipe(v.number(), v.safeInteger());

/** The learner's code runs in the same worker, and can change what the course tells. */
const storm = v.object({
  report: v.object({
    seed: count,
    members: texts,
    lasted: count,
    faults: v.object({
      crashes: count,
      crashesWithinSteps: count,
      startsFromSnapshot: count,
      pauses: count,
      cuts: count,
      lost: count,
      doubled: count,
      late: count,
    }),
    withoutLeader: v.object({ total: count, longest: count }),
    orders: v.object({ given: count, done: count, refused: count, sentAgain: count }),
    money: v.object({ paidIn: amount, paidOut: amount, held: amount }),
    prevented: listOf(
      v.object({
        rule: v.custom<PreventedBy>((rule) => typeof rule === 'string'),
        times: count,
        sentence: text,
        otherwise: text,
        exercise: text,
        function: text,
        first: v.nullable(v.object({ event: count, at: count })),
      }),
      100,
    ),
  }),
  broken: v.nullable(text),
  members: listOf(
    v.object({
      member: text,
      stretches: listOf(
        v.object({
          from: count,
          until: count,
          as: v.picklist(['leader', 'follower', 'paused', 'down']),
        }),
      ),
    }),
    100,
  ),
  accounts: listOf(v.object({ account: text, moved: amount, fees: amount, closing: amount }), 100),
}) satisfies v.GenericSchema<unknown, StormRecord>;
