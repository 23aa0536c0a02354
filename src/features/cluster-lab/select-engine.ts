import { systemFor } from '../../systems/raft/systems.ts';
import { run } from '../../grading/sandbox/client.ts';
import { watchScenario } from '../../sim/index.ts';
import { traceBounds } from '../../sim/trace/validate-trace.ts';
import type { SolutionSources } from '../exercise/run-in-sandbox.ts';
import {
  createMainThreadEngine,
  createPageScheduler,
  type SimulationEngine,
  type EngineListener,
} from './simulation-engine.ts';
import { raftNodeExercise } from '../exercise/saved-solutions.ts';
import { createSolutionEngine } from './solution-engine.ts';
import { currentDependencies } from '../exercise/resolve-solutions.ts';

/**
 * Returns a factory for an engine that runs the learner's Raft server or, if `solutions` is null, the system
 * that each scenario names.
 */
export function selectEngineFactory(
  solutions: SolutionSources | null,
): (onRun: EngineListener) => SimulationEngine {
  if (solutions === null)
    return (onRun) =>
      createMainThreadEngine(
        (scenario) => watchScenario(systemFor(scenario), scenario, traceBounds.events),
        onRun,
        createPageScheduler(),
      );
  let loading: Promise<SolutionSources> | undefined;
  return (onRun) =>
    createSolutionEngine(() => (loading ??= withDependencies(solutions)), run, onRun, createPageScheduler());
}

/** Resolves the server's imports the same way as a check does. */
async function withDependencies(solutions: SolutionSources): Promise<SolutionSources> {
  const node = solutions[raftNodeExercise]!;
  if (!node.includes('#exercise/')) return solutions;
  return { ...(await currentDependencies(raftNodeExercise, node)).parts, [raftNodeExercise]: node };
}
