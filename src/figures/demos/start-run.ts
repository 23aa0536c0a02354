import { parseScenario, startScenario, type System } from '../../sim/index.ts';

/** Creates the world of a scenario's text. The simulator's checks are off, because a demo reruns on every drag. */
export const startRun = <State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  script: string,
) => startScenario(system, parseScenario(script, system), { checks: false });
