import {
  parseScenario,
  printScenario,
  runScenario,
  shrinkInSteps,
  describeIntervention,
  WorldError,
  type RunViolation,
  type CheckResult,
  type Scenario,
  type Steps,
  type System,
  type Trace,
} from '../../sim/index.ts';
import { trusting } from './reference-fallback.ts';

export { firstWrongCall, type WrongCall } from './reference-fallback.ts';
import type { Exports, AnswerSystem } from './exercise-system.ts';
import { systems } from './registry.generated.ts';

export type { Exports, FaultSwitch, AnswerSystem } from './exercise-system.ts';

export { systems };
export { runInDiagram } from './diagrams.ts';
export {
  everyOrder,
  ordersInSteps,
  replayCounterexample,
  /** @deprecated Use `replayCounterexample`. */
  replayCounterexample as repeatOrder,
  modelCheck,
  /** @deprecated Use `modelCheck`. */
  modelCheck as tryOrders,
  type CounterexamplePath,
  /** @deprecated Use `CounterexamplePath`. */
  type CounterexamplePath as Again,
  type Counterexample,
  /** @deprecated Use `Counterexample`. */
  type Counterexample as BrokenOrder,
  type ModelCheckResult,
  /** @deprecated Use `ModelCheckResult`. */
  type ModelCheckResult as TriedOrders,
} from './model-check.ts';

/** The system in which the answer to an exercise does its part. @throws Error if it has none */
export function answerSystemOf(exercise: string): AnswerSystem {
  const found = systems.find((system) => system.exercise === exercise);
  if (!found) throw new Error(`The exercise ${exercise} has no simulation.`);
  return found;
}

/** The scenario of a system, with the faults that are switched on. */
export const scenarioOf = ({ scenario, faults }: AnswerSystem, on: readonly boolean[]): string =>
  [scenario, ...faults.filter((_, nth) => on[nth]).map(({ lines }) => lines)].join('\n');

/** The system of an exercise with this answer. @param lent hears the name of each function that the reference lends */
export const systemWith = ({ build }: AnswerSystem, own: Exports, lent: (name: string) => void): System =>
  trusting(build(own, lent));

export interface AnswerRun {
  readonly trace: Trace;
  readonly judgement: CheckResult<RunViolation>;
  /** The functions that the reference lent, because the answer does not have them yet. */
  readonly lent: readonly string[];
}

/** Runs a scenario with an answer, or with the reference if `own` is empty. */
export function runAnswer(exercise: string, own: Exports, scenario: string): AnswerRun {
  const lent: string[] = [];
  const system = systemWith(answerSystemOf(exercise), own, (name) => lent.push(name));
  const { trace, judgement } = runScenario(system, parseScenario(scenario, system));
  return { trace, judgement, lent };
}

/**
 * A run without faults. It ends where the system first needs a function that the answer does not have yet. If it needs one only after a fault, that
 * run takes its place.
 */
export function runWithoutFaults(exercise: string, own: Exports): AnswerRun {
  const system = answerSystemOf(exercise);
  const quiet = untilUnwritten(system, own, scenarioOf(system, []));
  if (quiet.lent.length > 0 || quiet.judgement.kind !== 'kept') return quiet;
  const usual = untilUnwritten(system, own, usualOf(system));
  return usual.lent.length > 0 ? usual : quiet;
}

function untilUnwritten(own: AnswerSystem, answer: Exports, scenario: string): AnswerRun {
  const missing: string[] = [];
  try {
    const system = systemWith(own, answer, (name) => {
      missing.push(name);
      throw new WorldError(`${name} isn’t implemented yet.`);
    });
    const { trace, judgement } = runScenario(system, parseScenario(scenario, system));
    const last = trace.events.at(-1);
    const isUnwritten = missing.length > 0 && last?.kind === 'broke';
    const events = isUnwritten ? trace.events.with(-1, { ...last, isUnwritten }) : trace.events;
    return { trace: { ...trace, events }, judgement, lent: missing.slice(0, 1) };
  } catch (error) {
    // Without it, a node cannot even start. So the reference shows what it will do.
    if (missing.length > 0)
      return { ...runAnswer(own.exercise, answer, scenario), lent: missing.slice(0, 1) };
    throw error;
  }
}

/** The scenario with the usual faults, which every check tries. */
export const usualOf = (system: AnswerSystem): string =>
  scenarioOf(
    system,
    system.faults.map(({ on }) => on === true),
  );

/** The shortest run that breaks the same promise. */
export interface ShortestRun extends AnswerRun {
  /** What it takes to break it, a sentence for each line of the script. */
  readonly causes: readonly string[];
  /** The text of its scenario. */
  readonly scenario: string;
}

/** How often an answer may run while its failure is shortened: a few seconds. */
const mostRuns = 200;

/** Shortens a run that breaks its promise. Yields before each attempt. @returns null if it breaks none */
export function* shortestOwn(exercise: string, own: Exports, scenario: string): Steps<ShortestRun | null> {
  const lent: string[] = [];
  const system = systemWith(answerSystemOf(exercise), own, (name) => lent.push(name));
  const reference = systemWith(answerSystemOf(exercise), {}, () => {});
  const isFair = (scenario: Scenario) => runScenario(reference, scenario).failure === null;
  const whole = parseScenario(scenario, system);
  // With one server less, an election is another story.
  const options = { runs: mostRuns, fewest: system.nodes.length };
  let shrunk = yield* shrinkInSteps(system, whole, options);
  // A run that ends too early breaks the promise that everybody gets an answer, whatever the code does.
  if (shrunk && !isFair(shrunk.scenario))
    shrunk = yield* shrinkInSteps(system, whole, { ...options, reference });
  if (!shrunk) return null;
  // The code that will survive this run needs time to show what it does instead.
  const { until } = shrunk.scenario;
  const later = { ...shrunk.scenario, until: until && until + Math.max(until, 100) };
  const isSame = runScenario(system, later).failure?.sentence === shrunk.failure.sentence && isFair(later);
  const found = isSame ? later : shrunk.scenario;
  const { trace, judgement } = runScenario(system, found);
  const causes = found.script.map((line) => describeIntervention(line.do));
  return { trace, judgement, lent, causes, scenario: printScenario(found) };
}

export {
  /** @deprecated Use `runWithoutFaults`. */
  runWithoutFaults as rehearseAnswer,
};
