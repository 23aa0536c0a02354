import type { NodeId } from '../../../sim/index.ts';
import { commands, submitAll, serversExcept, expectMessagesAtMost } from './helpers.ts';
import type { ClusterTestCase } from './cluster-test.ts';

export const logDivergenceCases: readonly ClusterTestCase[] = [
  {
    title: 'never serves a stale read',
    servers: 3,
    drive(cluster) {
      cluster.agree([cluster.ask('set x 1')]);
      const first = cluster.leader();
      cluster.cutOff(first);
      cluster.agree([cluster.ask('set x 2')]);
      const read = cluster.ask('get x', { client: 'c2', to: first });
      cluster.wait(100);
      cluster.rejoin(first);
      cluster.answered([read]);
    },
  },
  {
    title: 'discards a partitioned leader’s uncommitted entries, and keeps what was committed meanwhile',
    servers: 3,
    drive(cluster) {
      cluster.agree();
      const first = cluster.leader();
      cluster.cutOff(first);
      submitAll(cluster, commands(3), first);
      cluster.agree([cluster.ask('add x 10', { client: 'c9' })]);
      const second = cluster.leader();
      cluster.cutOff(second);
      cluster.agree();
      cluster.cutOff();
      cluster.agree();
      cluster.agree();
    },
  },
  {
    title: 'backs up over long conflicting logs one term at a time',
    servers: 5,
    drive(cluster) {
      cluster.agree();
      const first = cluster.leader();
      const [follower, ...others] = serversExcept(cluster.servers, first) as [NodeId, ...NodeId[]];
      // Entries that will never be committed, on two servers.
      cluster.do({ kind: 'partition', groups: [[first, follower], others] });
      for (let n = 0; n < 3; n++) {
        submitAll(cluster, commands(10), first);
        cluster.wait(60);
      }
      cluster.crash(first, follower);
      const pending = commands(20).map((command) => {
        const each = cluster.ask(command, { client: 'c20' });
        cluster.wait(20);
        return each;
      });
      cluster.agree(pending);
      cluster.do({ kind: 'heal-all' });
      cluster.restart(first, follower);
      // The next leader assumes that all followers have its log, and finds out which do not.
      cluster.crash(cluster.leader());
      cluster.leader();
      // A correct leader usually needs about 20, but 50 in an unlucky run. Going entry by entry takes 140.
      expectMessagesAtMost(cluster, 'replace 30 conflicting entries in two logs', 90, () => cluster.agree());
    },
  },
];
