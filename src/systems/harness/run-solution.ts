import {
  parseScenario,
  printScenario,
  runScenario,
  shrinkInSteps,
  WorldError,
  type RunViolation,
  type CheckResult,
  type Scenario,
  type Steps,
  type System,
  type Trace,
} from '../../sim/index.ts';
import { explainAbortedRun, withResultDiagnostics } from './reference-fallback.ts';
import type { LearnerExports, RegisteredSystem } from './exercise-system.ts';
import { modelCheckSpecs, systems } from './registry.generated.ts';
import { literalDescription, type SystemDescription } from '../../sim/trace/description.ts';

/**
 * Looks up the simulated system of an exercise.
 *
 * @throws Error if it has none
 */
export function exerciseSystemOf(exercise: string): RegisteredSystem {
  const found = systems.find((system) => system.exercise === exercise);
  if (!found) throw new Error(`The exercise ${exercise} has no simulation.`);
  return found;
}

/** How the diagram shows the runs of an exercise's simulation and of its model check. */
export const descriptionOf = (exercise: string): SystemDescription =>
  [...systems, ...modelCheckSpecs].find((each) => each.exercise === exercise)?.description ??
  literalDescription;

/** Returns a system's scenario text with the enabled faults. `enabled` is parallel to `faults`. */
export const scenarioOf = ({ scenario, faults }: RegisteredSystem, enabled: readonly boolean[]): string =>
  [scenario, ...faults.filter((_, index) => enabled[index]).map(({ lines }) => lines)].join('\n');

/**
 * Builds an exercise's system with a learner's solution.
 *
 * @param onFallback called with the name of each function that falls back to the reference
 */
export const buildSystem = (
  { build }: RegisteredSystem,
  solution: LearnerExports,
  onFallback: (name: string) => void,
): System => withResultDiagnostics(build(solution, onFallback));

export interface SolutionScenarioRun {
  readonly trace: Trace;
  readonly checkResult: CheckResult<RunViolation>;
  /** The functions that fell back to the reference, because the solution doesn't implement them yet. */
  readonly fallbacks: readonly string[];
}

function runForLearner(system: System, scenario: Scenario): Omit<SolutionScenarioRun, 'fallbacks'> {
  const run = runScenario(system, scenario);
  if (!run.error || run.checkResult.kind !== 'violated') return run;
  const { trace, message } = explainAbortedRun(run.trace, run.error);
  return { trace, checkResult: { ...run.checkResult, message } };
}

/** Runs a scenario with a learner's solution, or with the reference if `solution` is empty. */
export function runSolution(
  exercise: string,
  solution: LearnerExports,
  scenario: string,
): SolutionScenarioRun {
  const fallbacks: string[] = [];
  const system = buildSystem(exerciseSystemOf(exercise), solution, (name) => fallbacks.push(name));
  const { trace, checkResult } = runForLearner(system, parseScenario(scenario, system));
  return { trace, checkResult, fallbacks };
}

/**
 * Runs the scenario without faults, and stops at the first call to an unimplemented function. If only the
 * default faults lead to such a call, returns the run with those faults instead.
 */
export function runWithoutFaults(exercise: string, solution: LearnerExports): SolutionScenarioRun {
  const system = exerciseSystemOf(exercise);
  const faultFree = runUntilUnimplemented(system, solution, scenarioOf(system, []));
  if (faultFree.fallbacks.length > 0 || faultFree.checkResult.kind !== 'ok') return faultFree;
  const withDefaultFaults = runUntilUnimplemented(system, solution, defaultScenarioOf(system));
  return withDefaultFaults.fallbacks.length > 0 ? withDefaultFaults : faultFree;
}

function runUntilUnimplemented(
  registered: RegisteredSystem,
  solution: LearnerExports,
  scenario: string,
): SolutionScenarioRun {
  const missing: string[] = [];
  try {
    const system = buildSystem(registered, solution, (name) => {
      missing.push(name);
      throw new WorldError(`${name} isn’t implemented yet.`);
    });
    const { trace, checkResult } = runForLearner(system, parseScenario(scenario, system));
    const last = trace.events.at(-1);
    const isUnfinished = missing.length > 0 && last?.kind === 'error';
    const events = isUnfinished ? trace.events.with(-1, { ...last, isUnfinished }) : trace.events;
    return { trace: { ...trace, events }, checkResult, fallbacks: missing.slice(0, 1) };
  } catch (error) {
    // A node can't even start without the missing function, so show the run with the reference in its place.
    if (missing.length > 0)
      return { ...runSolution(registered.exercise, solution, scenario), fallbacks: missing.slice(0, 1) };
    throw error;
  }
}

/** Returns the scenario text with the default faults, which every check runs. */
export const defaultScenarioOf = (system: RegisteredSystem): string =>
  scenarioOf(
    system,
    system.faults.map(({ on }) => on === true),
  );

/** A failing run, shrunk to a minimal one that violates the same property. */
export interface ShortestRun extends SolutionScenarioRun {
  /** The text of its scenario. */
  readonly scenario: string;
}

/** The budget for shrinking, which amounts to a few seconds. */
const maxShrinkRuns = 200;

/**
 * Shrinks a failing run of a learner's solution. Yields before each attempt.
 *
 * @returns null if the run doesn't fail
 */
export function* shrinkSolutionRun(
  exercise: string,
  solution: LearnerExports,
  scenario: string,
): Steps<ShortestRun | null> {
  const fallbacks: string[] = [];
  const system = buildSystem(exerciseSystemOf(exercise), solution, (name) => fallbacks.push(name));
  const reference = buildSystem(exerciseSystemOf(exercise), {}, () => {});
  const referencePasses = (scenario: Scenario) => runScenario(reference, scenario).failure === null;
  const original = parseScenario(scenario, system);
  // Keep every node: removing one changes the quorum size, and with it the failure.
  const options = { runs: maxShrinkRuns, minNodes: system.nodes.length, keepsRequests: true };
  let shrunk = yield* shrinkInSteps(system, original, options);
  // A run that's cut too short violates liveness even with correct code. Shrink again, requiring that the
  // reference passes.
  if (shrunk && !referencePasses(shrunk.scenario))
    shrunk = yield* shrinkInSteps(system, original, { ...options, reference });
  if (!shrunk) return null;
  // Extend the run, so that a fixed solution has time to show what it does instead.
  const { until } = shrunk.scenario;
  const extended = { ...shrunk.scenario, until: until && until + Math.max(until, 100) };
  const isSameFailure =
    runScenario(system, extended).failure?.message === shrunk.failure.message && referencePasses(extended);
  const found = isSameFailure ? extended : shrunk.scenario;
  const { trace, checkResult } = runForLearner(system, found);
  return { trace, checkResult, fallbacks, scenario: printScenario(found) };
}
