import { aeronSystemNames, parseAeronSystemName, systemFor as clusterFor } from './aeron/system-names.ts';
import { system as carriedState } from './shop/scenarios/carried-state.ts';
import { system as commandSourcing } from './shop/scenarios/command-sourcing.ts';
import { system as cqrs } from './shop/scenarios/cqrs.ts';
import { system as eventSourcing } from './shop/scenarios/event-sourcing.ts';
import { system as notification } from './shop/scenarios/notification.ts';
import { system as twoTillsBlind } from './shop/scenarios/two-tills-blind.ts';
import { system as twoTills } from './shop/scenarios/two-tills.ts';
import { system as gating } from './ordering/scenarios/gating.ts';
import { system as kafkaAcks1 } from './ordering/scenarios/kafka-acks-1.ts';
import { system as kafkaTwoPartitions } from './ordering/scenarios/kafka-two-partitions.ts';
import { system as kafkaUnclean } from './ordering/scenarios/kafka-unclean.ts';
import { system as kafka } from './ordering/scenarios/kafka.ts';
import { system as nonGating } from './ordering/scenarios/non-gating.ts';
import { system as quorum } from './ordering/scenarios/quorum.ts';
import { system as sequencer } from './ordering/scenarios/sequencer.ts';
import { huntSystem } from './raft/hunts/hunts.ts';
import { parseVariantName } from './raft/variant.ts';
import { systemFor } from './raft/systems.ts';
import type { Scenario, System } from '../sim/index.ts';
import { runScenarioText, type ScenarioTextRun } from './run-scenario-text.ts';

export { errorMessages } from './run-scenario-text.ts';

const systems: Readonly<Record<string, System>> = {
  'carried-state': carriedState,
  gating: gating,
  kafka: kafka,
  'kafka-acks-1': kafkaAcks1,
  'kafka-two-partitions': kafkaTwoPartitions,
  'kafka-unclean': kafkaUnclean,
  'non-gating': nonGating,
  notification: notification,
  quorum: quorum,
  sequencer: sequencer,
  'command-sourcing': commandSourcing,
  cqrs: cqrs,
  'event-sourcing': eventSourcing,
  'two-tills': twoTills,
  'two-tills-blind': twoTillsBlind,
};

/**
 * The system that a figure runs, according to the line `system` of its scenario. For a cluster of Raft or Aeron, the
 * name also contains its options.
 */
function systemOf(scenario: Pick<Scenario, 'system' | 'nodes'>): System | undefined {
  const { system: name } = scenario;
  if (name !== '' && parseVariantName(name)) return systemFor(scenario);
  if (parseAeronSystemName(name)) return clusterFor(scenario);
  return huntSystem(name) ?? (Object.hasOwn(systems, name) ? systems[name] : undefined);
}

const names: readonly string[] = [...Object.keys(systems), ...aeronSystemNames, 'raft'];

/**
 * Runs a scenario with the system that it names.
 *
 * @throws Error with a message for each invalid line
 */
export const runRegisteredScenario = (text: string): ScenarioTextRun =>
  runScenarioText({ of: systemOf, names }, text);
