import type { Random } from '../../../sim/index.ts';
import { submitAll, serversExcept, commands, pickRandomServers } from './helpers.ts';
import type { ClusterTestCase, ClusterTest } from './cluster-test.ts';
import { lossyNetwork } from './random-faults.ts';

/** The number of applied entries in the log at which the servers must take a snapshot. */
export const snapshotThresholdEntries = 10;

/** Sometimes more commands than a snapshot needs, and sometimes fewer. */
const randomBatch = (random: Random) =>
  commands(snapshotThresholdEntries / 2 + random.integer(snapshotThresholdEntries));

function expectShortLogs(cluster: ClusterTest): void {
  const maxLength = 3 * snapshotThresholdEntries;
  for (const server of cluster.servers) {
    const length = cluster.inspect(server)?.log.entries.length ?? 0;
    cluster.expect(
      length <= maxLength,
      `${server}’s log has ${length} entries. With a snapshot every ${snapshotThresholdEntries} entries, it should have at most ${maxLength}.`,
    );
  }
}

/**
 * Drops messages between servers. Client messages aren't dropped, because their retries would dominate the
 * running time and aren't under test here.
 */
const withLossyLinks =
  (drive: ClusterTestCase['drive']): ClusterTestCase['drive'] =>
  (cluster, random) => {
    for (const from of cluster.servers)
      for (const to of serversExcept(cluster.servers, from))
        cluster.do({ kind: 'network', link: { from, to, directions: 'one' }, faults: lossyNetwork });
    drive(cluster, random);
  };

/**
 * Disconnects or crashes a follower and the leader in turn. Meanwhile, the others commit so many entries that they
 * discard those that the absent server needs.
 */
function withOneOffline(fail: 'isolate' | 'crash', recover: 'rejoin' | 'restart'): ClusterTestCase['drive'] {
  return (cluster, random) => {
    for (let round = 0; round < 4; round++) {
      const leader = cluster.leader();
      const offline =
        round % 2 === 1 ? leader : pickRandomServers(random, serversExcept(cluster.servers, leader), 1)[0]!;
      cluster[fail](offline);
      for (let batch = 0; batch < 2; batch++) cluster.converge(submitAll(cluster, randomBatch(random)));
      expectShortLogs(cluster);
      cluster[recover](offline);
      cluster.converge();
    }
    cluster.expect(cluster.rpcCounts().snapshots > 0, 'The leader never sent InstallSnapshot.');
  };
}

const highestCommitIndex = (cluster: ClusterTest): number =>
  Math.max(...cluster.servers.map((server) => cluster.inspect(server)!.commitIndex));

function crashAll(cluster: ClusterTest): void {
  cluster.crash(...cluster.servers);
  cluster.restart(...cluster.servers);
}

/**
 * Part D of MIT's Raft tests (see `clusterTestCases`), for servers that take snapshots. The `raft-node`
 * exercise doesn't.
 */
export const snapshotCases: readonly ClusterTestCase[] = [
  {
    title: 'keeps its logs short',
    servers: 3,
    drive(cluster, random) {
      for (let round = 0; round < 5; round++) {
        cluster.converge(submitAll(cluster, randomBatch(random)));
        expectShortLogs(cluster);
      }
    },
  },
  {
    title: 'catches up a partitioned server with a snapshot',
    servers: 3,
    drive: withOneOffline('isolate', 'rejoin'),
  },
  {
    title: 'catches up a partitioned server with a snapshot, despite message loss',
    servers: 3,
    drive: withLossyLinks(withOneOffline('isolate', 'rejoin')),
  },
  {
    title: 'catches up a restarted server with a snapshot',
    servers: 3,
    drive: withOneOffline('crash', 'restart'),
  },
  {
    title: 'catches up a restarted server with a snapshot, despite message loss',
    servers: 3,
    drive: withLossyLinks(withOneOffline('crash', 'restart')),
  },
  {
    title: 'keeps the state in its snapshots when all servers crash',
    servers: 3,
    drive(cluster, random) {
      for (let round = 0; round < 4; round++) {
        cluster.converge(submitAll(cluster, randomBatch(random)));
        const before = highestCommitIndex(cluster);
        crashAll(cluster);
        cluster.converge();
        const after = highestCommitIndex(cluster);
        cluster.expect(
          after > before,
          `${before} entries were committed before all servers crashed, but ${after} are now.`,
        );
      }
    },
  },
  {
    title: 'restores its snapshot after each of two crashes',
    servers: 3,
    drive(cluster) {
      cluster.converge(submitAll(cluster, commands(snapshotThresholdEntries + 1)));
      for (let round = 0; round < 2; round++) {
        crashAll(cluster);
        // One entry after the snapshot, so that the disk contains both.
        cluster.converge();
      }
    },
  },
];
