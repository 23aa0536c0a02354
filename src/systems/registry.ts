import {
  parseScenario,
  runScenario,
  ScenarioError,
  type RunViolation,
  type CheckResult,
  type Scenario,
  type System,
  type Trace,
} from '../sim/index.ts';
import { clusterSystem } from './aeron/cluster.ts';
import { clusterInvariants } from './aeron/invariants.ts';
import { auction } from './aeron/services/auction.ts';
import { sequencedSystem } from './ordering/sequenced/system.ts';
import { huntSystem } from './raft/hunts/hunts.ts';
import { systemFor as raftSystemFor } from './raft/systems.ts';
import { parseVariantName } from './raft/variant.ts';
import type { SystemDescription } from '../sim/trace/description.ts';
import { aeronDescription, aeronElectionsDescription } from './aeron/description.ts';
import { sequencerDescription } from './ordering/sequenced/description.ts';
import { raftDescription, raftElectionsDescription } from './raft/description/index.ts';

export interface ScenarioTextRun {
  readonly scenario: Scenario;
  readonly trace: Trace;
  readonly checkResult: CheckResult<RunViolation>;
}

/** The limit of what a page can draw in acceptable time. */
const maxTraceEvents = 20_000;
const budget = 200_000;

interface NamedSystem {
  readonly build: () => System;
  readonly description: SystemDescription;
  /** A description that leaves out everything but the elections. */
  readonly elections?: SystemDescription;
}

const systems: Readonly<Record<string, NamedSystem>> = {
  'aeron-auction': {
    build: () => ({ ...clusterSystem(auction, { retries: true }), invariant: clusterInvariants() }),
    description: aeronDescription,
    elections: aeronElectionsDescription,
  },
  gating: { build: () => sequencedSystem({ gating: true }), description: sequencerDescription },
  'non-gating': { build: () => sequencedSystem({ standby: true }), description: sequencerDescription },
};

/** How a diagram shows the runs of a valid scenario. Every system that isn't listed above is a Raft cluster. */
export function descriptionFor({ system }: Pick<Scenario, 'system'>, show?: 'elections'): SystemDescription {
  const named = systems[system] ?? { description: raftDescription, elections: raftElectionsDescription };
  return (show && named[show]) ?? named.description;
}

/**
 * The system that a scenario's `system` line names. The name of a Raft cluster also contains its options.
 *
 * @throws Error that lists the names if there's no such system
 */
export function systemFor(scenario: Pick<Scenario, 'system' | 'nodes'>): System {
  const { system: name } = scenario;
  const known = [...Object.keys(systems), 'raft'].join(', ');
  if (name === '')
    throw new Error(`The scenario names no system. Write a line “system …” with one of: ${known}.`);
  if (parseVariantName(name)) return raftSystemFor(scenario);
  const system = Object.hasOwn(systems, name) ? systems[name]!.build() : huntSystem(name);
  if (!system) throw new Error(`There is no system “${name}”. Use one of: ${known}.`);
  return system;
}

/**
 * Runs the text of a scenario with the system that it names. The same text always gives the same run.
 *
 * @throws Error with a message for each invalid line
 */
export function runRegisteredScenario(text: string): ScenarioTextRun {
  const scenario = parseScenario(text);
  const system = systemFor(scenario);
  // Parse it again: only the system can check the commands of clients.
  const { trace, checkResult } = runScenario(system, parseScenario(text, system), {
    trace: maxTraceEvents,
    budget,
  });
  return { scenario, trace, checkResult };
}

/** Converts an error into messages: one per invalid line for a `ScenarioError`. */
export function errorMessages(error: unknown): readonly string[] {
  if (error instanceof ScenarioError)
    return error.problems.map(({ line, message }) => `Line ${line}: ${message}`);
  return [error instanceof Error ? error.message : String(error)];
}
