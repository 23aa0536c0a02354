import { CommitTracker } from '#solution/total-ordering/quorum-commit';
import { totalOrderCheck, quorumSolution, quorumSystem } from '#course/ordering';
import { toCheckResult, combineResults } from '#course/sim';
import type { ExerciseSystem, LearnerExports } from '#systems/harness/exercise-system';
import { findUnansweredRequest } from '#systems/harness/liveness';
import { createReplayer, type MethodCall } from '#systems/harness/total-ordering/replay-calls';
import type { Leader } from '#systems/ordering/quorum/commit-position';
import { quorumDescription } from '#systems/ordering/quorum/description';

const members = ['n1', 'n2', 'n3', 'n4', 'n5'];

type TrackedLeader = Leader & { readonly calls?: readonly MethodCall[] };

/** The course's leader, with the commit position that the learner's tracker calculates. */
function countingWith(own: LearnerExports, onFallback: (name: string) => void): typeof quorumSolution {
  const replay = createReplayer(own['CommitTracker'], CommitTracker, onFallback);
  function track(before: TrackedLeader, after: Leader, call: MethodCall): TrackedLeader {
    const earlier = before.calls ?? [];
    // Each heartbeat is acknowledged again. Two copies expose a bug, and hundreds would make the run slow.
    const copies = earlier.filter((each) => String(each) === String(call)).length;
    if (copies >= 2) return { ...after, commit: before.commit };
    const calls = [...earlier, call];
    const followers = members.filter((member) => member !== before.self);
    return { ...after, calls, commit: replay([...calls, ['commitPosition']], [followers]) };
  }
  const { newLeader, append, acknowledge } = quorumSolution;
  return {
    newLeader,
    append: (leader, count) => track(leader, append(leader, count), ['onAppend', leader.end + count]),
    acknowledge(leader, from, position) {
      const after = acknowledge(leader, from, position);
      // A follower with an empty log responds to heartbeats too, but in the task, a position is an entry.
      if (position === 0) return { ...after, commit: leader.commit };
      return track(leader, after, ['onAck', from, position]);
    },
  };
}

export const system: ExerciseSystem = {
  about: 'Five members replicate a log, and their leader uses your code to decide what is committed.',
  description: quorumDescription,
  scenario: `seed 1
latency 10ms
at 10ms client Ana sends deposit 5 to n1
at 110ms client Bob sends deposit 3 to n1
at 600ms client Ana sends withdraw 2 to n3
at 900ms client Bob sends withdraw 1 to n3
until 4s`,
  faults: [
    {
      name: 'Partition the leader and one follower from the rest',
      lines: 'at 100ms partition n1 n2 Bob | n3 n4 n5\nat 800ms heal everything',
      on: true,
    },
    {
      name: 'Crash n5 permanently',
      lines: 'at 1s crash n5\nat 1010ms client Ana sends deposit 9 to n3',
      on: true,
    },
    { name: 'Drop one message in ten', lines: 'at 0ms loss 10%\nat 2s loss 0%' },
    {
      name: 'Crash each member in turn',
      lines: 'at 0ms crashes every 300ms for 50ms to 200ms until 2s',
    },
  ],
  build(own, onFallback) {
    return {
      ...quorumSystem(members, { solution: countingWith(own, onFallback) }),
      finalCheck: (trace) =>
        combineResults([toCheckResult(findUnansweredRequest(trace)), totalOrderCheck(members)(trace)]),
    };
  },
};
