import { handleRequestVote } from '#solution/raft/request-vote';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem, LearnerExports } from '#systems/harness/exercise-system';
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

const reference = { handleRequestVote };

export const system: ExerciseSystem = {
  about: 'Three Raft servers elect their leaders with your RequestVote handler.',
  description: raftDescription,
  scenario: `seed 1
at 0ms fire election of n1
at 100ms client Ana sends set x 1 to n1
at 300ms client Bob sends set x 2 to n1
at 600ms client Ana sends set y 3 to n2
at 900ms client Bob sends get x to n3
at 1300ms client Ana sends get y to n1
until 4s`,
  faults: [
    {
      name: 'Make two servers start an election at the same time',
      lines: 'at 0ms fire election of n2',
      on: true,
    },
    {
      name: 'Partition n3 for a while, then make it start an election',
      lines: 'at 80ms partition n3 | n1 n2\nat 500ms heal everything\nfire election of n3',
      on: true,
    },
    {
      name: 'Partition n1 while clients still write to it, then make it start an election',
      lines: `at 700ms partition n1 Cleo | n2 n3
client Cleo sends set z 4 to n1
client Cleo sends set z 5 to n1
client Cleo sends set z 6 to n1
at 1200ms heal everything
fire election of n1`,
    },
    rollingCrashes,
  ],
  build(own, onFallback) {
    const program = voterWith(own, onFallback);
    return checkedRaftCluster(['n1', 'n2', 'n3'], () => program);
  },
};

/** A Raft server that handles RequestVote with the learner's code. A live diagram runs it, too. */
export function voterWith(
  own: LearnerExports,
  onFallback: (name: string) => void,
  timing?: RaftTiming,
): KeyValueRaftProgram {
  const voting = withReferenceFallback(own, reference, onFallback, { canMutate: true });
  const server = raftServerWithRules({}, undefined, timing);
  return {
    init: server.init,
    step(before, input) {
      if (input.kind !== 'message' || input.message.kind !== 'RequestVote') return server.step(before, input);
      const { currentTerm, votedFor, commitIndex, log } = before;
      const { term, lastLogIndex, lastLogTerm } = input.message;
      const { voter, reply } = voting.handleRequestVote(
        { currentTerm, votedFor, log: toExerciseEntries(log.entries), commitIndex },
        input.from,
        { term, lastLogIndex, lastLogTerm },
      );
      return stepWithOverrides(
        before,
        input,
        { grantVote: () => reply.voteGranted },
        (state) => ({
          ...state,
          ...voter,
          log: fromExerciseLog(voter.log, log),
        }),
        (message) => (message.kind === 'RequestVoteReply' ? { ...message, ...reply } : message),
        timing,
      );
    },
  };
}
