import { systemFor } from '../../systems/raft/systems.ts';
import { parseScenario, type Scenario } from '../../sim/index.ts';

/**
 * Parses a scenario for the lab.
 *
 * @throws ScenarioError with one problem for each invalid line, or Error if the system is unknown
 */
export function parseLabScenario(text: string): Scenario {
  // Parses the text twice: only the system can check a client's commands, and the scenario names the system.
  const { nodes, readCommand } = systemFor(parseScenario(text));
  return parseScenario(text, { nodes, readCommand });
}
