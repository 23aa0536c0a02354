import type { NodeId, Random } from '../../../sim/index.ts';
import { majorityOf } from '../../ordering/quorum/majority.ts';
import { commands, submitAll, serversExcept } from './helpers.ts';
import type { SubmittedRequest, ClusterTestCase, ClusterTest } from './cluster-test.ts';

export const lossyNetwork = { latency: { kind: 'uniform', from: 1, to: 26 }, loss: 0.1 } as const;

/** Ends all faults. The requests that were sent during them must then complete. */
function healAndConverge(cluster: ClusterTest, pending: readonly SubmittedRequest[]): void {
  cluster.do({ kind: 'network', faults: { loss: 0, duplication: 0, reordering: 0 } });
  cluster.isolate();
  cluster.restart(...cluster.servers);
  cluster.converge(pending);
  cluster.converge();
}

function churn(cluster: ClusterTest, random: Random): void {
  const pending: SubmittedRequest[] = [];
  const disconnected = new Set<NodeId>();
  for (let round = 0; round < 12; round++) {
    pending.push(
      cluster.submit('add x 1', { client: `c${random.integer(3) + 1}`, to: random.pick(cluster.servers) }),
    );
    const server = random.pick(cluster.servers);
    const action = random.integer(3);
    if (action === 0 && disconnected.size < 2) cluster.isolate(...disconnected.add(server));
    if (
      action === 1 &&
      serversExcept(cluster.connected(), server).length >= majorityOf(cluster.servers.length)
    )
      cluster.crash(server);
    if (action === 2) {
      cluster.restart(server);
      if (disconnected.delete(server)) cluster.isolate(...disconnected);
    }
    cluster.wait(random.integer(150));
  }
  healAndConverge(cluster, pending);
}

export const randomFaultCases: readonly ClusterTestCase[] = [
  {
    title: 'reaches agreement when one message in ten is lost',
    servers: 5,
    network: lossyNetwork,
    drive(cluster) {
      for (let round = 0; round < 5; round++) cluster.converge(submitAll(cluster, commands(4)), 3);
      healAndConverge(cluster, []);
    },
  },
  {
    title: 'survives partitioned leaders and reordered messages',
    servers: 5,
    network: { ...lossyNetwork, duplication: 0.1, reordering: 0.4 },
    drive(cluster, random) {
      let disconnected: readonly NodeId[] = [];
      let pending: SubmittedRequest[] = [];
      for (let round = 0; round < 25; round++) {
        const leaders = cluster.servers.filter((server) => cluster.inspect(server)?.role === 'leader');
        // Every retry adds an entry, so more waiting clients would overload a leader with small batches.
        pending = pending.filter((each) => !cluster.hasResponse(each));
        if (pending.length < 4)
          for (const to of leaders)
            pending.push(cluster.submit(`set x ${round}`, { client: `c${round}`, to }));
        cluster.wait(random.chance(0.2) ? random.integer(250) : random.integer(14));
        if (random.chance(0.5)) disconnected = [...new Set([...disconnected, ...leaders])];
        if (disconnected.length > 2) disconnected = serversExcept(disconnected, random.pick(disconnected));
        cluster.isolate(...disconnected);
      }
      healAndConverge(cluster, []);
    },
  },
  { title: 'survives repeated server failures', servers: 5, drive: churn },
  {
    title: 'survives repeated server failures while the network drops, duplicates and reorders messages',
    servers: 5,
    network: { ...lossyNetwork, duplication: 0.1, reordering: 0.3 },
    drive: churn,
  },
];
