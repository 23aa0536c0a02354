import { systemFor } from '../../systems/raft/systems.ts';
import { runProgram } from '../../grading/sandbox/client.ts';
import { watchScenario } from '../../sim/index.ts';
import { defaultTraceSizeLimits } from '../../sim/trace/validate-trace.ts';
import type { SolutionSources } from '../exercise/run-in-sandbox.ts';
import {
  createMainThreadEngine,
  createMessageChannelScheduler,
  type SimulationEngine,
  type EngineListener,
} from './simulation-engine.ts';
import { createLearnerRaftEngine } from './learner-raft-engine.ts';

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
  return (onRun) => createLearnerRaftEngine(solutions, runProgram, onRun, createMessageChannelScheduler());
}
