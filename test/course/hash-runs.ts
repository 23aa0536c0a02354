import { hashTrace, parseScenario, runScenario, type System } from '../../src/sim/index.ts';

/**
 * Hashes the traces of a scenario: first with its own seed, then with seeds 1 to `seeds`. Node and the
 * browser must compute the same hashes.
 */
export function hashRuns(system: System, text: string, seeds: number): string[] {
  const scenario = parseScenario(text, system);
  return [scenario.seed, ...Array.from({ length: seeds }, (_, index) => index + 1)].map((seed) => {
    const { trace, failure } = runScenario(system, { ...scenario, seed });
    return `${hashTrace(trace)}${failure ? ` ${failure.source}` : ''}`;
  });
}
