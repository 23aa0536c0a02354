import type { NodeId } from '../../../sim/index.ts';
import { serversExcept, pickRandomServers } from './helpers.ts';
import type { ClusterTestCase } from './cluster-test.ts';

export const crashCases: readonly ClusterTestCase[] = [
  {
    title: 'recovers after any one server crashes, and after all of them crash',
    servers: 3,
    drive(cluster, random) {
      cluster.agree();
      cluster.crash(...cluster.servers);
      cluster.restart(...cluster.servers);
      cluster.agree();
      for (const which of ['leader', 'follower']) {
        const leader = cluster.leader();
        const [server] =
          which === 'leader'
            ? [leader]
            : pickRandomServers(random, serversExcept(cluster.servers, leader), 1);
        cluster.crash(server!);
        cluster.agree();
        cluster.restart(server!);
        cluster.agree();
      }
    },
  },
  {
    title: 'keeps committed entries while the majority changes',
    servers: 5,
    drive(cluster) {
      for (let round = 0; round < 2; round++) {
        cluster.agree();
        const leader = cluster.leader();
        const [one, two, three, four] = serversExcept(cluster.servers, leader) as [
          NodeId,
          NodeId,
          NodeId,
          NodeId,
        ];
        cluster.crash(one, two);
        cluster.agree();
        cluster.crash(leader, three, four);
        cluster.restart(one, two);
        cluster.wait(300);
        cluster.restart(three);
        cluster.agree();
        cluster.restart(four, leader);
      }
      cluster.agree();
    },
  },
  {
    title: 'keeps a committed entry that one server never received',
    servers: 3,
    drive(cluster) {
      cluster.agree();
      const leader = cluster.leader();
      const [follower, disconnected] = serversExcept(cluster.servers, leader) as [NodeId, NodeId];
      cluster.cutOff(disconnected);
      cluster.agree();
      cluster.crash(leader, follower);
      cluster.rejoin(disconnected);
      cluster.restart(leader);
      cluster.agree();
      cluster.restart(follower);
      cluster.agree();
    },
  },
  {
    title: 'loses nothing if the power fails at any point of a step',
    servers: 3,
    drive(cluster, random) {
      for (let round = 0; round < 6; round++) {
        cluster.agree();
        const node = random.pick(cluster.servers);
        const point = { after: random.integer(4) };
        cluster.do({ kind: 'crash', node, point });
        const pending = cluster.ask('add x 1');
        cluster.wait(20 + random.integer(200));
        // The server may not have reached that point.
        cluster.crash(node);
        cluster.restart(node);
        cluster.agree([pending]);
      }
    },
  },
];
