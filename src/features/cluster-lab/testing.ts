import { quorumSystem } from '../../systems/ordering/quorum/system.ts';
import { parseScenario, watchScenario, type Recording, type Scenario, type System } from '../../sim/index.ts';

/** A leader-based system for tests. Like Raft, it never stops sending messages. */
export const testSystem = quorumSystem();

export const parseTestScenario = (text: string): Scenario => parseScenario(text, testSystem);

export function simulateTestScenario(
  scenario: Scenario,
  until = 600,
  system: System = testSystem,
): Recording {
  const simulation = watchScenario(system, scenario);
  simulation.advanceTo(until);
  return simulation.recording();
}
