import { handleAppendEntries } from '#solution/raft/append-entries';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem, LearnerExports } from '#systems/harness/exercise-system';
import { conflictAt } from '#systems/raft/append-entries';
import type { RaftTiming } from '#systems/raft/slow-timing';
import {
  checkedRaftCluster,
  rollingCrashes,
  stepWithOverrides,
  fromExerciseLog,
  toExerciseEntries,
  type KeyValueRaftProgram,
  raftServerWithRules,
} from '#systems/harness/raft/cluster';
import { raftDescription } from '#systems/raft/description/index';

const reference = { handleAppendEntries };

export const system: ExerciseSystem = {
  about: 'Three Raft servers whose followers run your AppendEntries handler.',
  description: raftDescription,
  // A client's requests are far apart. A server rejects one that a later request has overtaken, which looks like a bug.
  scenario: `seed 1
latency 10ms
at 0ms fire election of n1
at 60ms client Ana sends set x 1 to n1
at 65ms client Bob sends set x 2 to n1
at 70ms client Cleo sends set y 3 to n1
at 2600ms client Bob sends set y 4 to n2
at 2610ms client Ana sends set x 5 to n2
at 3000ms client Bob sends get x to n3
until 4s`,
  faults: [
    {
      name: 'Deliver a request again, after later ones',
      lines: 'at 65ms duplicate message 4 from n1 to n2 after 100ms',
      on: true,
    },
    {
      name: 'Reorder messages',
      lines: 'at 0ms reordering 40%\nat 2s reordering 0%',
      on: true,
    },
    {
      name: 'Partition the leader while clients still write to it',
      lines: `at 900ms partition n1 Ana Bob Cleo | n2 n3
client Ana sends set z 6 to n1
client Bob sends set z 7 to n1
client Cleo sends set z 8 to n1
at 910ms fire election of n2
at 1400ms heal everything`,
      on: true,
    },
    { name: 'Drop one message in ten', lines: 'at 0ms loss 10%\nat 2s loss 0%' },
    rollingCrashes,
  ],
  build(own, onFallback) {
    const program = followerWith(own, onFallback);
    return checkedRaftCluster(['n1', 'n2', 'n3'], () => program);
  },
};

/** A Raft server that handles AppendEntries with the learner's code. A live diagram runs it, too. */
export function followerWith(
  own: LearnerExports,
  onFallback: (name: string) => void,
  timing?: RaftTiming,
): KeyValueRaftProgram {
  const storing = withReferenceFallback(own, reference, onFallback, { canMutate: true });
  const server = raftServerWithRules({}, undefined, timing);
  return {
    init: server.init,
    step(before, input) {
      if (input.kind !== 'message' || input.message.kind !== 'AppendEntries')
        return server.step(before, input);
      const { currentTerm, votedFor, commitIndex, log } = before;
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = input.message;
      const follower = { currentTerm, votedFor, commitIndex, log: toExerciseEntries(log.entries) };
      const reply = storing.handleAppendEntries(follower, {
        term,
        prevLogIndex,
        prevLogTerm,
        entries: toExerciseEntries(entries),
        leaderCommit,
      });
      const after = fromExerciseLog(follower.log, log);
      return stepWithOverrides(
        before,
        input,
        {
          // If the solution accepts a stale term, the server follows that leader.
          isStale: (term, current) => term < current && !reply.success,
          appendEntries: () =>
            reply.success
              ? { success: true, matchIndex: reply.matchIndex, log: after as never }
              : { success: false, conflict: conflictAt(log, prevLogIndex) },
          // The machine cannot apply an entry that is missing. The invariants report such a commitIndex.
          followerCommit: () => Math.min(follower.commitIndex, follower.log.length),
        },
        (state) => ({ ...state, ...follower, log: after }),
        (message) => (message.kind === 'AppendEntriesReply' ? { ...message, term: reply.term } : message),
        timing,
      );
    },
  };
}
