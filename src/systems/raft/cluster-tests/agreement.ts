import type { NodeId, Random } from '../../../sim/index.ts';
import {
  commands,
  submitAll,
  serversExcept,
  pickRandomServers,
  expectMessagesAtMost,
  expectNoResponse,
} from './helpers.ts';
import type { ClusterTest, ClusterTestCase } from './cluster-test.ts';

const randomFollower = (cluster: ClusterTest, random: Random): NodeId =>
  pickRandomServers(random, serversExcept(cluster.servers, cluster.leader()), 1)[0]!;

/** Half of an even number of servers is not a majority. */
const evenSplit = (servers: number, sizeName: string): ClusterTestCase => ({
  title: `of ${sizeName} elects no leader and commits nothing while it is partitioned in half`,
  servers,
  drive(cluster, random) {
    cluster.converge();
    const leader = cluster.leader();
    const leaderSide = pickRandomServers(random, serversExcept(cluster.servers, leader), servers / 2 - 1);
    const others = serversExcept(cluster.servers, leader, ...leaderSide);
    cluster.do({ kind: 'partition', groups: [[leader, ...leaderSide], others] });
    const pending = cluster.submit('add x 1', { to: leader });
    cluster.wait(1_000);
    expectNoResponse(cluster, [pending], `only ${servers / 2} of ${servers} servers could reach each other`);
    const second = others.find((server) => cluster.inspect(server)!.role === 'leader');
    cluster.expect(
      second === undefined,
      `${second} became leader with only ${servers / 2} of ${servers} votes.`,
    );
    cluster.do({ kind: 'heal-all' });
    cluster.converge([pending]);
  },
});

export const agreementCases: readonly ClusterTestCase[] = [
  {
    title: 'sends few messages while idle',
    servers: 3,
    drive(cluster) {
      cluster.converge();
      cluster.wait(100);
      expectMessagesAtMost(
        cluster,
        'be idle for a second',
        () => 60,
        () => cluster.wait(1_000),
      );
    },
  },
  {
    title: 'commits sequential requests without resending entries needlessly',
    servers: 5,
    drive(cluster) {
      cluster.leader();
      cluster.wait(200);
      const before = cluster.rpcCounts().entries;
      for (const command of commands(8)) cluster.converge([cluster.submit(command)]);
      const entries = cluster.rpcCounts().entries - before;
      // A heartbeat, a new commit index and a reply can each repeat an entry that isn't acknowledged yet.
      const limit = 4 * 8 * 4;
      cluster.expect(
        entries <= limit,
        `Replicating 8 entries to 4 followers took ${entries} entry transmissions, although nothing was lost. The limit is ${limit}.`,
      );
    },
  },
  {
    title: 'stays available without one follower, but not without both',
    servers: 3,
    drive(cluster, random) {
      cluster.converge();
      const disconnected = randomFollower(cluster, random);
      cluster.isolate(disconnected);
      cluster.converge();
      cluster.wait(300);
      cluster.converge();
      cluster.isolate(...serversExcept(cluster.servers, cluster.leader()));
      const pending = cluster.submit('add x 1');
      cluster.wait(1_000);
      expectNoResponse(cluster, [pending], 'no server could reach another one');
    },
  },
  {
    title: 'stays available without its leader, but not without two servers',
    servers: 3,
    drive(cluster) {
      cluster.converge();
      const first = cluster.leader();
      cluster.isolate(first);
      cluster.converge();
      const second = cluster.leader();
      cluster.isolate(first, second);
      const pending = cluster.servers.map((to, index) =>
        cluster.submit('add x 1', { client: `c${index + 2}`, to }),
      );
      cluster.wait(1_000);
      expectNoResponse(cluster, pending, 'no server could reach another one');
    },
  },
  {
    title: 'catches up a follower that was disconnected',
    servers: 3,
    drive(cluster, random) {
      cluster.converge();
      const disconnected = randomFollower(cluster, random);
      cluster.isolate(disconnected);
      for (let n = 0; n < 4; n++) cluster.converge();
      cluster.rejoin(disconnected);
      cluster.converge();
      cluster.converge();
    },
  },
  {
    title: 'converges on one log after a minority couldn’t commit its entries',
    servers: 5,
    drive(cluster, random) {
      cluster.converge();
      const leader = cluster.leader();
      cluster.isolate(...pickRandomServers(random, serversExcept(cluster.servers, leader), 3));
      const pending = cluster.submit('add x 1', { to: leader });
      cluster.wait(1_000);
      expectNoResponse(cluster, [pending], 'only two of five servers could reach each other');
      cluster.isolate();
      cluster.converge([pending]);
      cluster.converge();
    },
  },
  {
    title: 'commits concurrent requests with few messages',
    servers: 3,
    drive(cluster) {
      const leader = cluster.leader();
      cluster.wait(200);
      const count = 10;
      // For each of two followers: every request, its commit, one more after each of their replies, and five
      // heartbeats. A leader that limits its batches needs that many for each batch.
      const budget = () => 2 * (4 * count + 5) * Math.ceil(count / cluster.rpcCounts().largestBatch);
      expectMessagesAtMost(cluster, `agree on ${count} requests`, budget, () =>
        cluster.converge(submitAll(cluster, commands(count), leader)),
      );
    },
  },
  evenSplit(4, 'four'),
  evenSplit(6, 'six'),
];
