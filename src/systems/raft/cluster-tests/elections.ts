import type { NodeId } from '../../../sim/index.ts';
import {
  serversExcept,
  pickRandomServers,
  expectMessagesAtMost,
  expectNoLeader,
  expectOneLeader,
} from './helpers.ts';
import type { ClusterTestCase } from './cluster-test.ts';

export const electionCases: readonly ClusterTestCase[] = [
  {
    title: 'elects a leader, and keeps it while nothing fails',
    servers: 3,
    drive(cluster) {
      expectMessagesAtMost(
        cluster,
        'elect a leader',
        () => 30,
        () => cluster.leader(),
      );
      const leader = cluster.leader();
      cluster.wait(200);
      const { currentTerm } = cluster.inspect(leader)!;
      cluster.wait(1_000);
      for (const server of cluster.servers)
        cluster.expect(
          cluster.inspect(server)!.currentTerm === currentTerm,
          `${server} moved to term ${cluster.inspect(server)!.currentTerm}, although the leader of term ${currentTerm} never failed.`,
        );
    },
  },
  {
    title: 'elects another leader when the first is cut off, and none without a majority',
    servers: 3,
    drive(cluster) {
      const first = cluster.leader();
      cluster.isolate(first);
      cluster.leader();
      cluster.rejoin(first);
      cluster.wait(300);
      expectOneLeader(cluster);
      const last = cluster.leader();
      const [other] = serversExcept(cluster.servers, last) as [NodeId, NodeId];
      cluster.isolate(last, other);
      cluster.wait(1_000);
      expectNoLeader(cluster);
      cluster.rejoin(other);
      cluster.leader();
      cluster.rejoin(last);
      cluster.wait(300);
      expectOneLeader(cluster);
    },
  },
  {
    title: 'elects a leader whichever minority is cut off',
    servers: 7,
    drive(cluster, random) {
      cluster.leader();
      for (let round = 0; round < 5; round++) {
        cluster.isolate(...pickRandomServers(random, cluster.servers, 3));
        cluster.leader();
        cluster.isolate();
      }
      cluster.leader();
    },
  },
];
