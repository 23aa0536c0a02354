import { randomStream } from '../../../sim/random-streams.ts';
import type { NodeId, Scenario, Script, ScriptLine, Time } from '../../../sim/index.ts';
import type { ClusterOptions } from '../cluster.ts';
import { line, over } from './random.ts';
import { crashesWithinSteps, lateMessages, leaderFaults, settings, randomFaults } from './faults.ts';
import { administration, requests } from './workload.ts';

/** A cluster and everything that happens to it, determined by one seed. */
export interface RaftStorm {
  readonly cluster: ClusterOptions;
  readonly scenario: Scenario;
  /**
   * Whether the cluster must recover in the end. Without pre-votes, a removed server that does not know of its removal
   * starts new terms forever (dissertation §4.2.3).
   */
  readonly recovers: boolean;
  /** The lines that repair everything when the storm is over. */
  readonly peace: Script;
}

/** The time at which most clusters have recovered from the storm, and the time at which all of them must have. */
export const soonCalm: Time = over + 1_000;
const calm: Time = over + 10_000;

/**
 * Each storm has some kinds of faults and not others, so that no kind hides what another would find (Groce and others
 * 2012, "Swarm Testing"). When it is over, everything is repaired, and the cluster must recover.
 */
export function generateRaftScenario(seed: number): RaftStorm {
  const random = randomStream(seed, 'raft storm');
  const size = random.pick([3, 3, 3, 4, 5, 5, 5, 6, 7]);
  const changesMembers = random.chance(0.5);
  const servers = names('n', Math.min(7, size + (changesMembers ? random.integer(3) : 0)));
  const clients = names('c', 2 + random.integer(4));
  const isOverthrown = random.chance(0.5);
  const trouble = [
    ...settings(random, servers),
    ...(isOverthrown ? leaderFaults(random, servers, changesMembers) : randomFaults(random, servers)),
    ...crashesWithinSteps(random, servers),
    ...lateMessages(random, servers),
    ...administration(random, servers, changesMembers),
    ...requests(random, clients, servers),
  ];
  const peace = healAll(servers, trouble);
  const script = [...trouble, ...peace].sort((one, other) => one.at - other.at);
  const preVote = random.chance(isOverthrown ? 0.2 : 0.7);
  return {
    peace,
    recovers: preVote || !changesMembers,
    cluster: {
      servers,
      members: servers.slice(0, size),
      preVote,
      reads: random.chance(0.8) ? 'read-index' : 'log',
      snapshotAfter: random.pick([2, 4, 8, 1_000]),
      entriesPerMessage: random.pick([1, 1, 2, 64]),
      maxSessions: random.pick([clients.length + 2, 1_000]),
    },
    scenario: { title: `Storm ${seed}`, system: '', seed, nodes: servers, script, until: calm },
  };
}

const names = (letter: string, count: number): NodeId[] =>
  Array.from({ length: count }, (_, index) => `${letter}${index + 1}`);

/** Some servers still have a planned crash that waits for an effect. Shutting them down cancels it. */
export const healAll = (servers: readonly NodeId[], script: readonly ScriptLine[]): ScriptLine[] => [
  line(over, { kind: 'heal-all' }),
  line(over, { kind: 'network', faults: quiet }),
  ...servers.map((node) => line(over, { kind: 'resume', node })),
  ...servers
    .filter((node) => script.some(({ do: what }) => what.kind === 'crash' && what.node === node))
    .flatMap((node) => [line(over, { kind: 'restart', node }), line(over, { kind: 'stop', node })]),
  ...servers.map((node) => line(over, { kind: 'restart', node })),
];

const quiet = { latency: { kind: 'constant', ms: 5 }, loss: 0, duplication: 0, reordering: 0 } as const;
