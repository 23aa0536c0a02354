import { run as runProgram } from '../../grading/sandbox/client.ts';
import type { ExerciseId, Failure } from '../../grading/verdict/verdict.ts';
import type { CounterexamplePath, AnswerRun } from '../../systems/harness/index.ts';
import { kept, type CheckResult } from '../../sim/check-result.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import { collectAnswers, type Answers, type WrongPlace } from './answers.ts';
import { startOrders, type OrdersResult } from './model-check.ts';
import { startAnswer } from './run.ts';

/** What the picture shows, and why. */
export interface SimulationRequest {
  /** `crime`: it has broken this learner's code. `rehearsal`: a run without faults, as far as the code has come. */
  readonly is: 'rehearsal' | 'checked' | 'crime' | 'shared' | 'harder';
  /** Absent if every order is tried. */
  readonly scenario?: string | undefined;
  /** The order that has broken the code before. */
  readonly again?: CounterexamplePath;
  /** What it takes to break the promise, a sentence for each move. */
  readonly causes?: readonly string[];
  /** How many orders there are, and how many of them break the code. */
  readonly ways?: { readonly all: number; readonly broken: number } | undefined;
  /** The code that broke it. A link leads there, so that it never gives a right answer away. */
  readonly answers?: Answers;
  readonly orders?: true;
}

export interface SimulationResult extends Pick<AnswerRun, 'trace' | 'lent'> {
  readonly judgement: CheckResult;
  readonly again?: CounterexamplePath;
  /** The same run with the reference, if this one breaks a promise. */
  readonly should?: Trace;
  readonly wrong?: WrongPlace;
}

export type Shown = SimulationRequest & { readonly run: SimulationResult };

/** All orders, none of which has broken the code. */
export type Tried = Pick<OrdersResult, 'of' | 'within' | 'situations'>;

/** Runs the answers. @param fail hears why there is no run @returns a function that stops it */
export function simulateSolution(
  exercise: ExerciseId,
  answers: Answers,
  { is, scenario, again }: SimulationRequest,
  take: (run: SimulationResult) => void,
  fail: (sentence: string, failure?: Failure) => void = () => {},
): () => void {
  if (scenario !== undefined)
    return startAnswer(
      exercise,
      answers,
      scenario,
      runProgram,
      (runs, failure) => (typeof runs === 'string' ? fail(runs, failure) : take(runs.run)),
      { rehearses: is === 'rehearsal' },
    );
  return startOrders(
    exercise,
    alone(exercise, answers),
    runProgram,
    (tried, failure) => {
      if (typeof tried === 'string') return fail(tried, failure);
      const { broken, survived, lent } = tried;
      if (broken) take({ ...broken, lent, judgement: { kind: 'broken', sentence: broken.sentence } });
      else if (survived) take({ trace: survived, lent, judgement: kept });
    },
    again,
  );
}

/** Without the answers that are only in the same system: a mistake in one of those would be blamed on this one. */
const alone = (exercise: ExerciseId, answers: Answers): Answers =>
  collectAnswers(exercise, (each) => answers[each])!;

interface Hears {
  readonly onCrime: (act: SimulationRequest) => void;
  /** @param tried all orders, if the exercise has some */
  readonly onHeld: (tried: Tried | undefined) => void;
}

/** Looks for the shortest run that breaks the answers: first with the usual faults, and then in every order. @returns a function that stops the search */
export function searchForCounterexample(
  exercise: ExerciseId,
  answers: Answers,
  usual: string | undefined,
  hasOrders: boolean,
  { onCrime, onHeld }: Hears,
): () => void {
  let stop = () => {};
  const tryOrders = () => {
    if (!hasOrders) return onHeld(undefined);
    stop = startOrders(exercise, alone(exercise, answers), runProgram, (tried) => {
      const broken = typeof tried === 'object' && tried.broken;
      if (!broken) return onHeld(typeof tried === 'object' && tried.isComplete ? tried : undefined);
      const { again, causes, ways } = broken;
      onCrime({ is: 'crime', orders: true, again, causes, ways, answers });
    });
  };
  if (usual === undefined) tryOrders();
  else
    stop = startAnswer(
      exercise,
      answers,
      usual,
      runProgram,
      (runs) => {
        const { run, shortest, isSearching = false } = typeof runs === 'string' ? {} : runs;
        if (!run || isSearching) return;
        if (run.judgement.kind !== 'broken') return tryOrders();
        onCrime({
          is: 'crime',
          scenario: shortest?.scenario ?? usual,
          answers,
          ...(shortest && { causes: shortest.causes }),
        });
      },
      { shortens: true },
    );
  return () => stop();
}
