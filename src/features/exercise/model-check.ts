import * as v from 'valibot';
import { causesIn } from '../../figures/causes.ts';
import type { CounterexamplePath, Counterexample, ModelCheckResult } from '../../systems/harness/index.ts';
import { listOf, text } from '../../grading/sandbox/read-message.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import { readTrace, type Trace } from '../../sim/index.ts';
import {
  importAnswers,
  readRun,
  readWrong,
  runAnswers,
  type Answers,
  type RunProgram,
  type Told,
  type WrongPlace,
} from './answers.ts';

/** The main file of the worker. It pauses after each step, so that a long search is not mistaken for an endless loop. */
const main = (exercise: ExerciseId, answers: Answers, again: CounterexamplePath | undefined): string => `
import { tell } from '#course/page';
import { firstWrongCall, ordersInSteps, repeatOrder } from '#course/answers';
${importAnswers(exercise, answers)}
const steps = ordersInSteps(${JSON.stringify(exercise)}, own);
for (let step = steps.next(); ; step = steps.next()) {
  if (step.done) {
    const { broken } = step.value;
    const again = ${JSON.stringify(again ?? null)};
    tell({
      ...step.value,
      should: broken && repeatOrder(${JSON.stringify(exercise)}, {}, broken.again),
      wrong: broken && firstWrongCall(() => repeatOrder(${JSON.stringify(exercise)}, own, broken.again)),
      survived: broken || !again ? undefined : repeatOrder(${JSON.stringify(exercise)}, own, again),
    });
    break;
  }
  await new Promise((resolve) => setTimeout(resolve));
}
`;

/** The result for the page. */
export interface OrdersResult extends Omit<ModelCheckResult, 'broken'> {
  readonly broken?: Counterexample & {
    /** What happened in the shortest run, a sentence for each move. */
    readonly causes: readonly string[];
    /** What happens then with the reference. */
    readonly should?: Trace;
    readonly wrong?: WrongPlace;
  };
  /** What broke an earlier answer, with this one. */
  readonly survived?: Trace;
}

const count = v.pipe(v.number(), v.safeInteger());

/** The learner's program runs in the same worker, and may have changed it. */
const result = v.object({
  of: v.string(),
  within: v.string(),
  situations: count,
  isComplete: v.boolean(),
  lent: listOf(text, 100),
  broken: v.optional(
    v.object({
      sentence: v.string(),
      ways: v.optional(v.object({ all: count, broken: count })),
      again: v.object({ world: count, script: v.array(v.any()), until: count }),
      trace: v.pipe(v.unknown(), v.transform(readTrace)),
    }),
  ),
}) satisfies v.GenericSchema<unknown, ModelCheckResult>;

/**
 * Tries every order with the learner's answers in a worker.
 *
 * @param tell gets the result, or a sentence that says why there is none, with the failure of the program if it has failed
 * @param again what has broken the answer before
 * @returns a function that stops the search
 */
export function startOrders(
  exercise: ExerciseId,
  answers: Answers,
  run: RunProgram,
  tell: (tried: OrdersResult | string, failure?: Failure) => void,
  again?: CounterexamplePath,
): () => void {
  let isTold = false;
  const onTold = (told: Told) => {
    const tried = readTried(told);
    if (!tried || isTold) return;
    isTold = true;
    tell(tried);
  };
  return runAnswers(answers, main(exercise, answers, again), run, onTold, (sentence, failure) => {
    if (!isTold)
      tell(
        sentence ?? 'Your code exited before the model checker finished. Click Check to try again.',
        failure,
      );
  });
}

function readTried(told: Told): OrdersResult | undefined {
  const read = v.safeParse(result, told);
  if (!read.success) return undefined;
  const { broken, ...tried } = read.output;
  const survived = readRun(told['survived']);
  if (!broken) return { ...tried, ...(survived && { survived }) };
  const [should, wrong] = [readRun(told['should']), readWrong(told['wrong'])];
  const causes = causesIn(broken.trace);
  return { ...tried, broken: { ...broken, causes, ...(should && { should }), ...(wrong && { wrong }) } };
}
