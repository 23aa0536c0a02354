import { systemFor } from '../../systems/raft/systems.ts';
import { run } from '../../grading/sandbox/client.ts';
import { watchScenario } from '../../sim/index.ts';
import { defaultTraceSizeLimits } from '../../sim/trace/validate-trace.ts';
import type { SolutionSources } from '../exercise/run-in-sandbox.ts';
import {
  createMainThreadEngine,
  createMessageChannelScheduler,
  type SimulationEngine,
  type EngineListener,
} from './simulation-engine.ts';
import { raftNodeExerciseId } from '../exercise/saved-solutions.ts';
import { createLearnerRaftEngine } from './learner-raft-engine.ts';
import { resolveSavedDependencies } from '../exercise/resolve-solutions.ts';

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
        (scenario) => watchScenario(systemFor(scenario), scenario, defaultTraceSizeLimits.events),
        onRun,
        createMessageChannelScheduler(),
      );
  let loading: Promise<SolutionSources> | undefined;
  return (onRun) =>
    createLearnerRaftEngine(
      () => (loading ??= withDependencies(solutions)),
      run,
      onRun,
      createMessageChannelScheduler(),
    );
}

/** Resolves the server's imports the same way as a check does. */
async function withDependencies(solutions: SolutionSources): Promise<SolutionSources> {
  const node = solutions[raftNodeExerciseId]!;
  if (!node.includes('#exercise/')) return solutions;
  return {
    ...(await resolveSavedDependencies(raftNodeExerciseId, node)).dependencies,
    [raftNodeExerciseId]: node,
  };
}
