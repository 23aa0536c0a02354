import type { NodeId } from '../../../sim/index.ts';
import { pinClient, serversExcept } from './helpers.ts';
import type { ClusterTestCase, ClusterTest } from './cluster-test.ts';

/** Fires the election timer of a server every 35 ms until it leads. Returns false if it cannot win. */
function tryToElect(cluster: ClusterTest, node: NodeId): boolean {
  for (let polls = 0; polls < 56; polls++) {
    if (cluster.inspect(node)?.role === 'leader') return true;
    if (polls % 7 === 0) cluster.do({ kind: 'fire', node, timer: 'election' });
    cluster.wait(5);
  }
  return false;
}

function elect(cluster: ClusterTest, node: NodeId): void {
  cluster.expect(
    tryToElect(cluster, node),
    `${node} didn’t become leader, although its log is at least as up to date as a majority’s.`,
  );
}

function submitWithoutRetry(cluster: ClusterTest, client: NodeId, to: NodeId): void {
  cluster.submit('add x 1', { client, to });
  pinClient(cluster, client, to);
}

export const figure8Cases: readonly ClusterTestCase[] = [
  {
    title: 'does not commit an entry from an older term by counting replicas',
    servers: 5,
    // The letters are those of Figure 8.
    drive(cluster) {
      const [s1, s2, s3, s4, s5] = cluster.servers as [NodeId, NodeId, NodeId, NodeId, NodeId];
      // (a) s1 leads, and stores an entry on s2.
      elect(cluster, s1);
      cluster.isolate(s3, s4, s5);
      submitWithoutRetry(cluster, 'c8', s1);
      cluster.wait(30);
      cluster.crash(s1);
      // (b) s5 leads, and stores another entry at the same index, only on itself.
      cluster.isolate(s2);
      elect(cluster, s5);
      cluster.isolate(...cluster.servers);
      submitWithoutRetry(cluster, 'c9', s5);
      cluster.wait(20);
      cluster.crash(s5);
      // (c) s1 leads again, and sends its old entry to s3.
      cluster.restart(s1);
      cluster.isolate(s4);
      elect(cluster, s1);
      cluster.wait(150);
      cluster.crash(s1);
      // (d) s5 leads again, and all servers take its entry, unless s1 has committed an entry from its own term.
      cluster.restart(s5);
      cluster.isolate();
      tryToElect(cluster, s5);
      cluster.wait(150);
      cluster.restart(s1);
      cluster.converge();
    },
  },
  {
    title: 'survives leaders that crash during replication',
    servers: 5,
    drive(cluster, random) {
      for (let round = 0; round < 25; round++) {
        const leaders = cluster.connected().filter((server) => cluster.inspect(server)?.role === 'leader');
        for (const to of leaders) cluster.submit(`set x ${round}`, { client: `c${round}`, to });
        cluster.wait(random.chance(0.1) ? random.integer(250) : random.integer(14));
        cluster.crash(...leaders);
        const down = serversExcept(cluster.servers, ...cluster.connected());
        if (down.length > 2) cluster.restart(random.pick(down));
      }
      cluster.restart(...cluster.servers);
      cluster.converge();
    },
  },
];
