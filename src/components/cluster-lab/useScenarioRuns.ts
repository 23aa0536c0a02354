import { startTransition, useEffect, useRef, useState } from 'react';
import type { Scenario, Time } from '../../sim/index.ts';
import type {
  SimulationEngine,
  EngineFailure,
  EngineRunProgress,
  EngineListener,
} from '../../features/cluster-lab/simulation-engine.ts';

export type RunsByScenario = ReadonlyMap<Scenario, EngineRunProgress | EngineFailure>;

/**
 * Simulates scenarios up to at least `until`. The results arrive asynchronously. A new `engineOf` means a
 * different program, and restarts all of them.
 */
export function useScenarioRuns(
  scenarios: readonly Scenario[],
  until: Time,
  engineOf: (listener: EngineListener) => SimulationEngine,
): RunsByScenario {
  const [runs, setRuns] = useState<RunsByScenario>(new Map());
  const engines = useRef(new Map<Scenario, SimulationEngine>());
  const hasFirstResult = useRef(false);

  useEffect(() => {
    const open = engines.current;
    return () => {
      for (const engine of open.values()) engine.close();
      open.clear();
      setRuns(new Map());
    };
  }, [engineOf]);

  useEffect(() => {
    const open = engines.current;
    for (const [scenario, engine] of open) {
      if (scenarios.includes(scenario)) continue;
      engine.close();
      open.delete(scenario);
    }
    setRuns((runs) => (isAmong(runs, scenarios) ? runs : only(runs, scenarios)));
    for (const scenario of scenarios) {
      let engine = open.get(scenario);
      if (!engine) {
        engine = engineOf((run) => {
          const publish = () => setRuns((runs) => new Map(runs).set(scenario, run));
          // The first result renders the whole lab, so it's a transition that doesn't block input. Later ones
          // are urgent, because the reader is waiting for the effect of an action.
          if (hasFirstResult.current) publish();
          else startTransition(publish);
          hasFirstResult.current = true;
        });
        open.set(scenario, engine);
      }
      engine.runUntil(scenario, until);
    }
  }, [scenarios, until, engineOf]);

  return runs;
}

const isAmong = (runs: RunsByScenario, scenarios: readonly Scenario[]): boolean =>
  [...runs.keys()].every((scenario) => scenarios.includes(scenario));

const only = (runs: RunsByScenario, scenarios: readonly Scenario[]): RunsByScenario =>
  new Map([...runs].filter(([scenario]) => scenarios.includes(scenario)));
