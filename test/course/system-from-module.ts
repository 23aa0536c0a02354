import { parseScenario, type Scenario, type System } from '../../src/sim/index.ts';

/** A module that exports a system, or a function that builds one for a scenario. */
export type SystemModule = { readonly system: System } | { systemFor(scenario: Scenario): System };

/**
 * Gets a scenario's system from its module. Works in Node and in the browser.
 *
 * @throws Error if the module doesn't know the system
 */
export const systemFromModule = (module: SystemModule, text: string): System =>
  'system' in module ? module.system : module.systemFor(parseScenario(text));
