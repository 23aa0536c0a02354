import { advanceCommitIndex } from '#solution/raft/lost-booking';
import { lastIndex, type Rules } from '#course/raft';
import type { NodeId } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { checkedRaftCluster, rollingCrashes, raftServerWithRules } from '#systems/harness/raft/cluster';
import { raftDescription } from '#systems/raft/description/index';

const reference = { advanceCommitIndex };

const servers = ['n1', 'n2', 'n3'];

export const system: ExerciseSystem = {
  about: 'Three Raft servers whose leaders advance their commit index with your code.',
  description: raftDescription,
  scenario: `seed 1
latency 10ms
at 0ms fire election of n1
at 62ms client Ana sends set seat14 1 to n1
at 300ms client Ben sends get seat14 to n3
at 900ms client Ana sends set seat15 1 to n3
at 1200ms client Ben sends get seat15 to n2
until 4s`,
  faults: [
    {
      name: 'Crash the leaders of Figure 8',
      lines: `at 60ms partition n1 | n2 n3
at 95ms crash n1
at 100ms heal everything
at 105ms fire election of n3
at 120ms crash n3 before send
at 150ms restart n1
at 155ms fire election of n1
at 156ms fire election of n1
at 210ms cut n1 -> n2
at 225ms crash n1
at 230ms restart n3
at 235ms fire election of n3
at 236ms fire election of n3
at 420ms heal everything
at 430ms restart n1
at 1s restart n3`,
      on: true,
    },
    { name: 'Crash n2 permanently', lines: 'at 600ms crash n2', on: true },
    {
      name: 'Partition the network repeatedly',
      lines: 'at 0ms partitions every 300ms for 50ms to 300ms until 2s',
    },
    rollingCrashes,
  ],
  build(own, onFallback) {
    const leader = withReferenceFallback(own, reference, onFallback, { canMutate: true });
    const rulesOf = (self: NodeId): Partial<Rules> => ({
      advanceCommit(log, commitIndex, currentTerm, matchIndexes) {
        const committed = leader.advanceCommitIndex({
          currentTerm,
          commitIndex,
          log: log.entries.map(({ term }, at) => ({ index: at + 1, term })),
          matchIndex: matchIndexes.filter((_, at) => servers[at] !== self),
        });
        return Math.min(committed, lastIndex(log));
      },
    });
    return checkedRaftCluster(servers, (node) => raftServerWithRules(rulesOf(node), 1));
  },
};
