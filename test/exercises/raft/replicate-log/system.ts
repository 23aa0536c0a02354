import { handleAppendEntriesReply, initialProgress, nextAppendEntries } from '#solution/raft/replicate-log';
import { type Rules } from '#course/raft';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import {
  checkedRaftCluster,
  rollingCrashes,
  stepWithOverrides,
  fromExerciseEntry,
  toExerciseEntries,
  type KeyValueRaftProgram,
  type ExerciseRaftServer,
  raftServerWithRules,
} from '#systems/harness/raft/cluster';
import { raftDescription } from '#systems/raft/description/index';

const reference = { initialProgress, nextAppendEntries, handleAppendEntriesReply };

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const system: ExerciseSystem = {
  about: 'Five Raft servers whose leaders repair their followers’ logs with your code.',
  description: raftDescription,
  scenario: `seed 1
latency 10ms
at 0ms fire election of n1
at 60ms client Ana sends set x 1 to n1
at 65ms client Bob sends set x 2 to n1
at 800ms client Bob sends set y 4 to n2
at 810ms client Ana sends set x 5 to n2
at 1300ms client Bob sends get x to n3
until 4s`,
  faults: [
    {
      name: 'Drop all of the leader’s messages while clients still write to it',
      lines: `at 172ms client Cleo sends set z 6 to n1
client Cleo sends set z 7 to n1
client Cleo sends set z 8 to n1
at 181ms cut n1 -> n2
cut n1 -> n3
cut n1 -> n4
cut n1 -> n5
at 210ms fire election of n2
at 700ms heal everything`,
      on: true,
    },
    { name: 'Drop one message in ten', lines: 'at 0ms loss 10%\nat 2s loss 0%', on: true },
    { name: 'Reorder messages', lines: 'at 0ms reordering 40%\nat 2s reordering 0%' },
    rollingCrashes,
  ],
  build(own, onFallback) {
    const repair = withReferenceFallback(own, reference, onFallback, { canMutate: true });
    const server = raftServerWithRules();

    const program: KeyValueRaftProgram = {
      init: server.init,
      step(before, input) {
        if (input.kind === 'start') return server.step(before, input);
        const wasLeader = before.role.kind === 'leader';
        return stepWithOverrides(
          before,
          input,
          rulesForReply(before, input),
          (state) => {
            if (wasLeader || state.role.kind !== 'leader') return state;
            const progress = repair.initialProgress(leaderOf({ ...state, log: before.log }));
            const forFollowers = (index: number) =>
              Object.fromEntries(servers.filter((name) => name !== state.self).map((name) => [name, index]));
            const [nextIndex, matchIndex] = [
              forFollowers(progress.nextIndex),
              forFollowers(progress.matchIndex),
            ];
            return { ...state, role: { ...state.role, nextIndex, matchIndex } };
          },
          (message, to, after) => {
            if (message.kind !== 'AppendEntries' || after.role.kind !== 'leader') return message;
            // The reference leader has already advanced `nextIndex` past the entries that it's sending.
            const nextIndex = wasLeader ? message.prevLogIndex + 1 : after.role.nextIndex[to]!;
            const progress = { nextIndex, matchIndex: after.role.matchIndex[to]! };
            const request = repair.nextAppendEntries(leaderOf(after), progress);
            return { ...message, ...request, entries: request.entries.map(fromExerciseEntry) };
          },
        );
      },
    };

    /** Passes a reply to the solution, and returns rules that make the reference server follow its decision. */
    function rulesForReply(
      before: ExerciseRaftServer,
      input: Parameters<KeyValueRaftProgram['step']>[1],
    ): Partial<Rules> {
      if (input.kind !== 'message' || input.message.kind !== 'AppendEntriesReply') return {};
      const { from, message } = input;
      const { term } = message;
      if (before.role.kind !== 'leader' || term > before.currentTerm) return {};
      const [nextIndex, matchIndex] = [before.role.nextIndex[from]!, before.role.matchIndex[from]!];
      const progress = { nextIndex, matchIndex };
      repair.handleAppendEntriesReply(
        leaderOf(before),
        progress,
        message.success
          ? { term, success: true, matchIndex: message.matchIndex }
          : {
              term,
              success: false,
              conflictTerm: message.conflict.term,
              conflictIndex: message.conflict.index,
            },
      );
      const isUnchanged = progress.nextIndex === nextIndex && progress.matchIndex === matchIndex;
      return { isStale: (term, current) => term < current && isUnchanged, progressAfter: () => progress };
    }

    return checkedRaftCluster(servers, () => program);
  },
};

const leaderOf = ({ currentTerm, log, commitIndex }: ExerciseRaftServer) => ({
  currentTerm,
  log: toExerciseEntries(log.entries),
  commitIndex,
});
