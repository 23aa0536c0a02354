import { editorPath } from '../../grading/verdict/solution-paths.ts';
import * as v from 'valibot';
import type { StormRecord } from '../../systems/bank/index.ts';
import type { PreventedBy } from '../../systems/bank/report.ts';
import { count, listOf, text } from '../../grading/sandbox/parse-message.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import {
  exitedEarlyMessage,
  runInSandbox,
  type SolutionSources,
  type RunProgram,
  type SandboxResult,
} from './run-in-sandbox.ts';

export const bankExercise: ExerciseId = 'capstone/under-the-storm';

/** Generates the sandbox's entry file. */
const entrySource = (isOwn: boolean, seed: number): string => `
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
 * Runs the capstone bank under fault injection in the sandbox.
 *
 * @param solutions the learner's bank; if undefined, the reference bank runs
 * @param onResult receives the record, or a message that says why there is none
 * @returns a function that stops the run
 */
export function startBankStorm(
  solutions: SolutionSources | undefined,
  seed: number,
  run: RunProgram,
  onResult: (record: StormRecord | string) => void,
): () => void {
  let hasResult = false;
  const onValue = (value: SandboxResult) => {
    const { success, output } = v.safeParse(stormRecordSchema, value);
    if (!success) return;
    hasResult = true;
    onResult(output);
  };
  return runInSandbox(
    solutions ?? {},
    entrySource(solutions !== undefined, seed),
    run,
    onValue,
    (message) => {
      if (!hasResult) onResult(message ?? exitedEarlyMessage);
    },
  );
}

const texts = listOf(text, 100);
const amount = v.pipe(v.number(), v.safeInteger());

/** The learner's code runs in the same worker, so the result is untrusted. */
const stormRecordSchema = v.object({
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
