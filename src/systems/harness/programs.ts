/**
 * The programs that run a learner's solution in the sandbox. The page starts one with `programSource`. Each
 * yields its results, and also yields `undefined` regularly, so that a long search isn't mistaken for an
 * infinite loop.
 */
import { parseScenario, watchScenario, type Scenario, type System, type Time } from '../../sim/index.ts';
import { raftSystem } from '../raft/index.ts';
import { runInDiagram } from './diagrams.ts';
import type { LearnerExports } from './exercise-system.ts';
import { withErrorLocations } from './locate-errors.ts';
import { modelCheckInSteps, replayCounterexample, type CounterexamplePath } from './model-check.ts';
import { runSolution, runWithoutFaults, shrinkSolutionRun } from './run-solution.ts';

export interface ScenarioRunOptions {
  /** Whether to search for the shortest run that violates the same invariant. */
  readonly minimize?: boolean;
  /** Whether to run without faults, and end the run at the first unimplemented function. */
  readonly stopAtTodo?: boolean;
}

/** Yields the solution's run and then, with `minimize`, the shortest run that violates the same invariant. */
export function* scenarioProgram(
  solution: LearnerExports,
  request: ScenarioRunOptions & { readonly exercise: string; readonly scenario: string },
) {
  const { exercise, scenario, minimize, stopAtTodo } = request;
  const run = stopAtTodo ? runWithoutFaults(exercise, solution) : runSolution(exercise, solution, scenario);
  const isStoppedAtTodo = stopAtTodo && run.fallbacks.length > 0;
  if (run.checkResult.kind !== 'violated' || isStoppedAtTodo) {
    yield run;
  } else if (minimize) {
    yield run;
    const shortest = yield* shrinkSolutionRun(exercise, solution, scenario);
    if (shortest) yield shortest;
  } else {
    yield { ...run, referenceTrace: runSolution(exercise, {}, scenario).trace };
  }
}

/** Model checks the solution. If it finds no counterexample, it replays the `previous` one. */
export function* modelCheckProgram(
  solution: LearnerExports,
  { exercise, previous }: { readonly exercise: string; readonly previous?: CounterexamplePath },
) {
  const result = yield* modelCheckInSteps(exercise, solution);
  const { counterexample } = result;
  yield counterexample
    ? { ...result, referenceTrace: replayCounterexample(exercise, {}, counterexample.counterexamplePath) }
    : { ...result, passingReplay: previous && replayCounterexample(exercise, solution, previous) };
}

export function* diagramProgram(
  solution: LearnerExports,
  { exercise, scenario }: { readonly exercise: string; readonly scenario: Scenario },
) {
  yield runInDiagram(exercise, solution, scenario);
}

const simulationStepsPerYield = 200;

/** Runs the learner's Raft server on every node of the cluster lab, and yields the recording. */
export function* clusterLabProgram(
  solution: LearnerExports,
  request: { readonly scenario: string; readonly until: Time; readonly maxEvents: number },
) {
  const raftNode = solution['raftNode'] as ReturnType<System['program']> | undefined;
  if (typeof raftNode?.step !== 'function' || typeof raftNode.init !== 'function')
    throw new Error(
      'This file doesn’t export a raftNode with init and step. Add: export const raftNode = { init, step };',
    );
  const system: System = { ...raftSystem(), program: (node) => withErrorLocations(node, raftNode) };
  const run = watchScenario(system, parseScenario(request.scenario, system), request.maxEvents);
  let steps = 0;
  while (!run.advanceTo(request.until, () => ++steps % simulationStepsPerYield === 0)) yield;
  yield run.recording();
}
