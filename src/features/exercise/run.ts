import * as v from 'valibot';
import type { AnswerRun, ShortestRun } from '../../systems/harness/index.ts';
import { listOf, text } from '../../grading/sandbox/read-message.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { CheckResult, Trace } from '../../sim/index.ts';
import {
  endedWithoutRun,
  importAnswers,
  readRun,
  readWrong,
  runAnswers,
  type Answers,
  type RunProgram,
  type Told,
  type WrongPlace,
} from './answers.ts';

/**
 * The main file of the worker. It tells the run of the learner's answers, and then the shortest one that breaks the
 * same promise. The worker pauses after each attempt, so that a long search is not mistaken for an endless loop.
 */
const main = (
  exercise: ExerciseId,
  answers: Answers,
  scenario: string,
  { shortens = false, rehearses = false }: How,
): string => `
import { tell } from '#course/page';
import { firstWrongCall, rehearseAnswer, runAnswer, shortestOwn } from '#course/answers';
${importAnswers(exercise, answers)}
const asked = [${JSON.stringify(exercise)}, own, ${JSON.stringify(scenario)}];
const run = ${rehearses ? 'rehearseAnswer' : 'runAnswer'}(...asked);
const isTold = ${!shortens} && run.judgement.kind === 'broken' && !(${rehearses} && run.lent.length > 0);
tell({
  ...run,
  ...(isTold && {
    should: runAnswer(asked[0], {}, asked[2]).trace,
    wrong: firstWrongCall(() => runAnswer(...asked)),
  }),
});
const steps = ${shortens} && run.judgement.kind === 'broken' ? shortestOwn(...asked) : [].values();
for (let step = steps.next(); ; step = steps.next()) {
  if (step.done) {
    if (step.value) tell(step.value);
    break;
  }
  await new Promise((resolve) => setTimeout(resolve));
}
`;

export interface How {
  /** Whether to look for the shortest run that breaks the same promise. */
  readonly shortens?: boolean;
  /** Whether to end where the answer is not written yet. */
  readonly rehearses?: boolean;
}

/** The run of an answer, and that of the reference if the answer breaks its promise. */
export interface RunWithRight extends AnswerRun {
  readonly should?: Trace;
  readonly wrong?: WrongPlace;
}

export interface AnswerRuns {
  readonly run: RunWithRight;
  /** Only if the run breaks its promise, and a moment later than the run itself. */
  readonly shortest?: ShortestRun;
  /** The run breaks its promise, and the shortest one is not known yet. */
  readonly isSearching?: true;
}

/**
 * Runs a scenario with the learner's answers in a worker. @param tell gets the run as soon as it is known, or a sentence
 * that says why there is none, with the failure of the program if it has failed @returns a function that stops the run
 */
export function startAnswer(
  exercise: ExerciseId,
  answers: Answers,
  scenario: string,
  run: RunProgram,
  tell: (runs: AnswerRuns | string, failure?: Failure) => void,
  how: How = {},
): () => void {
  let found: AnswerRuns | undefined;
  const onTold = (told: Told) => {
    const trace = readRun(told['trace']);
    if (!trace) return;
    const { causes, scenario, ...about } = v.parse(aboutRun, told);
    const should = readRun(told['should']);
    const wrong = readWrong(told['wrong']);
    const run = { trace, ...about, ...(should && { should }), ...(wrong && { wrong }) };
    if (found) found = { run: found.run, shortest: { ...run, causes, scenario } };
    else found = { run, ...(how.shortens && run.judgement.kind === 'broken' && { isSearching: true }) };
    tell(found);
  };
  return runAnswers(answers, main(exercise, answers, scenario, how), run, onTold, (sentence, failure) => {
    if (!found) tell(sentence ?? endedWithoutRun, failure);
    // A search that takes too long leaves the run as it is.
    else if (found.isSearching) tell({ run: found.run });
  });
}

const lost: CheckResult<never> = {
  kind: 'unknown',
  sentence: 'Your code modified the recording of the run, so the page can’t display it.',
};

const texts = v.fallback(listOf(text, 500), []);

function isJudgement(value: unknown): boolean {
  const { kind, sentence } = (value ?? {}) as Readonly<Record<string, unknown>>;
  return kind === 'kept' || ((kind === 'broken' || kind === 'unknown') && typeof sentence === 'string');
}

/** The learner's program runs in the same worker, and may have changed it. */
const aboutRun = v.object({
  judgement: v.fallback(v.custom<ShortestRun['judgement']>(isJudgement), lost),
  lent: texts,
  causes: texts,
  scenario: v.fallback(v.string(), ''),
});
