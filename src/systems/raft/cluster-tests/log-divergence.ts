import type { NodeId } from '../../../sim/index.ts';
import { commands, pinClient, submitAll, serversExcept } from './helpers.ts';
import type { ClusterTestCase } from './cluster-test.ts';

export const logDivergenceCases: readonly ClusterTestCase[] = [
  {
    title: 'never serves a stale read',
    servers: 3,
    drive(cluster) {
      cluster.converge([cluster.submit('set x 1')]);
      const first = cluster.leader();
      cluster.isolate(first);
      cluster.converge([cluster.submit('set x 2')]);
      const read = cluster.submit('get x', { client: 'c2', to: first });
      cluster.wait(100);
      cluster.rejoin(first);
      cluster.awaitResponses([read]);
    },
  },
  {
    title: 'discards a partitioned leader’s uncommitted entries, and keeps what was committed meanwhile',
    servers: 3,
    drive(cluster) {
      cluster.converge();
      const first = cluster.leader();
      cluster.isolate(first);
      submitAll(cluster, commands(3), first);
      cluster.converge([cluster.submit('add x 10', { client: 'c9' })]);
      const second = cluster.leader();
      cluster.isolate(second);
      cluster.converge();
      cluster.isolate();
      cluster.converge();
      cluster.converge();
    },
  },
  {
    title: 'backs up over long conflicting logs one term at a time',
    servers: 5,
    drive(cluster) {
      cluster.converge();
      const first = cluster.leader();
      const [follower, ...others] = serversExcept(cluster.servers, first) as [NodeId, ...NodeId[]];
      // Entries that will never be committed, on two servers.
      cluster.do({ kind: 'partition', groups: [[first, follower], others] });
      for (const command of commands(30)) cluster.submit(command, { client: 'c2', to: first });
      pinClient(cluster, 'c2', first);
      cluster.wait(60);
      cluster.crash(first, follower);
      // One at a time, so that a leader with small batches keeps up.
      for (const command of commands(20))
        cluster.awaitResponses([cluster.submit(command, { client: 'c20' })]);
      cluster.do({ kind: 'heal-all' });
      cluster.restart(first, follower);
      // The next leader assumes that all followers have its log, and finds out which do not.
      cluster.crash(cluster.leader());
      cluster.leader();
      // The number of all messages depends on the size of a batch, but that of rejections doesn't.
      const before = cluster.rpcCounts().rejections;
      cluster.converge();
      const rejections = cluster.rpcCounts().rejections - before;
      cluster.expect(
        rejections <= 40,
        `It took ${rejections} rejected requests to replace 30 conflicting entries in two logs. The limit is 40.`,
      );
    },
  },
];
