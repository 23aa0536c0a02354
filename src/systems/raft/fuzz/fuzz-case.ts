import { randomStream } from '../../../sim/random-streams.ts';
import type { NodeId, Scenario, Script, ScriptLine, Time } from '../../../sim/index.ts';
import type { RaftClusterOptions } from '../cluster.ts';
import { scriptLine, faultsEndMs } from './schedule.ts';
import {
  crashesWithinSteps,
  delayedMessages,
  leaderFaults,
  environmentFaults,
  randomFaults,
} from './faults.ts';
import { adminActions, clientRequests } from './workload.ts';

/**
 * A fuzz case is one run of the fuzzer: a cluster, a workload and a fault schedule, all generated from one seed.
 */
export interface RaftFuzzCase {
  readonly cluster: RaftClusterOptions;
  readonly scenario: Scenario;
  /**
   * Whether the cluster must recover in the end. Without pre-votes, a removed server that does not know of its removal
   * starts new terms forever (dissertation §4.2.3).
   */
  readonly mustRecover: boolean;
  /** The script lines that end all faults. */
  readonly healScript: Script;
}

/** The times by which most clusters have recovered, and by which all of them must have, in milliseconds. */
export const typicalRecoveryMs: Time = faultsEndMs + 1_000;
const recoveryDeadlineMs: Time = faultsEndMs + 10_000;

/**
 * Generates a fuzz case by swarm testing (Groce et al. 2012): each one has only some kinds of faults, so that no
 * kind masks the bugs that another would find. Afterward, all faults are healed, and the cluster must
 * recover.
 */
export function generateRaftFuzzCase(seed: number): RaftFuzzCase {
  // The stream's name determines what each seed generates, so changing it would change recorded runs.
  const random = randomStream(seed, 'raft storm');
  const size = random.pick([3, 3, 3, 4, 5, 5, 5, 6, 7]);
  const changesMembers = random.chance(0.5);
  const servers = nodeIds('n', Math.min(7, size + (changesMembers ? random.integer(3) : 0)));
  const clients = nodeIds('c', 2 + random.integer(4));
  const targetsLeaders = random.chance(0.5);
  const faultsAndRequests = [
    ...environmentFaults(random, servers),
    ...(targetsLeaders ? leaderFaults(random, servers, changesMembers) : randomFaults(random, servers)),
    ...crashesWithinSteps(random, servers),
    ...delayedMessages(random, servers),
    ...adminActions(random, servers, changesMembers),
    ...clientRequests(random, clients, servers),
  ];
  const healScript = healAll(servers, faultsAndRequests);
  const script = [...faultsAndRequests, ...healScript].sort((a, b) => a.at - b.at);
  const preVote = random.chance(targetsLeaders ? 0.2 : 0.7);
  return {
    healScript,
    mustRecover: preVote || !changesMembers,
    cluster: {
      servers,
      members: servers.slice(0, size),
      preVote,
      reads: random.chance(0.8) ? 'read-index' : 'log',
      snapshotAfter: random.pick([2, 4, 8, 1_000]),
      entriesPerMessage: random.pick([1, 1, 2, 64]),
      maxSessions: random.pick([clients.length + 2, 1_000]),
    },
    scenario: {
      title: `Fuzz case ${seed}`,
      system: '',
      seed,
      nodes: servers,
      script,
      until: recoveryDeadlineMs,
    },
  };
}

const nodeIds = (prefix: string, count: number): NodeId[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);

/**
 * The script lines that end all faults. A server can still have a scheduled crash that waits for an effect,
 * and stopping the server cancels it.
 */
export const healAll = (servers: readonly NodeId[], script: readonly ScriptLine[]): ScriptLine[] => [
  scriptLine(faultsEndMs, { kind: 'heal-all' }),
  scriptLine(faultsEndMs, { kind: 'network', faults: reliableNetwork }),
  ...servers.map((node) => scriptLine(faultsEndMs, { kind: 'resume', node })),
  ...servers
    .filter((node) =>
      script.some(({ intervention }) => intervention.kind === 'crash' && intervention.node === node),
    )
    .flatMap((node) => [
      scriptLine(faultsEndMs, { kind: 'restart', node }),
      scriptLine(faultsEndMs, { kind: 'stop', node }),
    ]),
  ...servers.map((node) => scriptLine(faultsEndMs, { kind: 'restart', node })),
];

const reliableNetwork = {
  latency: { kind: 'constant', ms: 5 },
  loss: 0,
  duplication: 0,
  reordering: 0,
} as const;
