import type { NodeId } from '../../../sim/index.ts';
import { serversExcept, pickRandomServers } from './helpers.ts';
import type { ClusterTestCase } from './cluster-test.ts';

export const crashCases: readonly ClusterTestCase[] = [
  {
    title: 'recovers after any one server crashes, and after all of them crash',
    servers: 3,
    drive(cluster, random) {
      cluster.converge();
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      cluster.converge();
      for (const role of ['leader', 'follower']) {
        const leader = cluster.leader();
        const [server] =
          role === 'leader' ? [leader] : pickRandomServers(random, serversExcept(cluster.servers, leader), 1);
        cluster.crash(server!);
        cluster.converge();
        cluster.restart(server!);
        cluster.converge();
      }
    },
  },
  {
    title: 'keeps committed entries while the majority changes',
    servers: 5,
    drive(cluster) {
      for (let round = 0; round < 2; round++) {
        cluster.converge();
        const leader = cluster.leader();
        const [one, two, three, four] = serversExcept(cluster.servers, leader) as [
          NodeId,
          NodeId,
          NodeId,
          NodeId,
        ];
        cluster.crash(one, two);
        cluster.converge();
        cluster.crash(leader, three, four);
        cluster.restart(one, two);
        cluster.wait(300);
        cluster.restart(three);
        cluster.converge();
        cluster.restart(four, leader);
      }
      cluster.converge();
    },
  },
  {
    title: 'keeps a committed entry that one server never received',
    servers: 3,
    drive(cluster) {
      cluster.converge();
      const leader = cluster.leader();
      const [follower, disconnected] = serversExcept(cluster.servers, leader) as [NodeId, NodeId];
      cluster.isolate(disconnected);
      cluster.converge();
      cluster.crash(leader, follower);
      cluster.rejoin(disconnected);
      cluster.restart(leader);
      cluster.converge();
      cluster.restart(follower);
      cluster.converge();
    },
  },
  {
    title: 'loses nothing if the power fails at any point of a step',
    servers: 3,
    drive(cluster, random) {
      for (let round = 0; round < 6; round++) {
        cluster.converge();
        const node = random.pick(cluster.servers);
        const point = { after: random.integer(4) };
        cluster.do({ kind: 'crash', node, point });
        const pending = cluster.submit('add x 1');
        cluster.wait(20 + random.integer(200));
        // The server may not have reached that point.
        cluster.crash(node);
        cluster.restart(node);
        cluster.converge([pending]);
      }
    },
  },
];
