import { advanceCommitIndex, type Leader } from '#solution/raft/advance-commit';
import { lastIndex, type Rules } from '#course/raft';
import type { NodeId } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { checkedRaftCluster, rollingCrashes, raftServerWithRules } from '#systems/harness/raft/cluster';

const reference = { advanceCommitIndex };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const system: ExerciseSystem = {
  about: 'Five Raft servers whose leaders advance their commit index with your code.',
  runsOn: servers,
  does: 'advances the commit index when it’s the leader',
  scenario: `seed 1
latency 10ms
at 0ms fire election of n1
at 62ms client Ana sends set x 1 to n1
at 300ms client Bob sends get x to n5
at 900ms client Ana sends set y 2 to n5
at 1200ms client Bob sends get y to n2
until 4s`,
  faults: [
    {
      name: 'Crash the leaders of Figure 8',
      lines: `at 60ms partition n1 n2 | n3 n4 n5
at 95ms crash n1
at 100ms heal everything
at 105ms fire election of n5
at 120ms crash n5 before send
at 150ms restart n1
cut n1 <-> n4
at 155ms fire election of n1
at 156ms fire election of n1
at 220ms cut n1 -> n3
at 225ms crash n1
at 230ms restart n5
at 235ms fire election of n5
at 236ms fire election of n5
at 420ms heal everything
at 430ms restart n1
at 1s restart n5`,
      on: true,
    },
    { name: 'Crash n4 permanently', lines: 'at 600ms crash n4', on: true },
    {
      name: 'Partition the network repeatedly',
      lines: 'at 0ms partitions every 300ms for 50ms to 300ms until 2s',
    },
    rollingCrashes,
  ],
  build(own, onFallback) {
    const leader = withReferenceFallback(own, reference, onFallback);
    const rulesOf = (self: NodeId): Partial<Rules> => ({
      advanceCommit(log, commitIndex, currentTerm, matchIndexes) {
        const others = servers.flatMap((server, index) =>
          server === self ? [] : [[server, matchIndexes[index]!] as const],
        );
        const committed = leader.advanceCommitIndex({
          self,
          members: servers,
          currentTerm,
          // The exercise's entries hold string commands, but the solution reads only their terms.
          log: log.entries as Leader['log'],
          matchIndex: Object.fromEntries(others),
          commitIndex,
        });
        return Math.min(committed, lastIndex(log));
      },
    });
    return checkedRaftCluster(servers, (node) => raftServerWithRules(rulesOf(node), 1));
  },
};
