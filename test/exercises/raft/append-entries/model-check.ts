import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  withInitialState,
  raftServerWithRules,
  type InitialServerState,
  type KeyValueRaftProgram,
  type ExerciseRaftServer,
} from '#systems/harness/raft/cluster';
import {
  commitHistory,
  findLostAcknowledgedEntry,
  findUnreplicatedEntry,
  committedEntryViolation,
} from '#systems/harness/raft/commit-invariants';
import {
  requestSenderProgram,
  withMessageFilter,
  withRequestMessages,
} from '#systems/harness/model-adapters';
import { system } from './system.ts';

/** n4 and n5 aren't modeled: they voted for n3, and n4 is assumed to have n3's whole log. */
const members = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'AppendEntries from two leaders to one follower',
  bounds: 'one new entry, one heartbeat from each leader',
  models(own, onFallback) {
    const node = (program: KeyValueRaftProgram, initial: InitialServerState, ...peers: readonly string[]) =>
      withMessageFilter(withRequestMessages(withInitialState(program, initial), members), (_, to) =>
        peers.includes(to),
      );
    const world = (
      follower: InitialServerState,
      leader: InitialServerState,
      perMessage = 1,
    ): ModelInstance => {
      const { currentTerm, votedFor } = follower.vote!;
      return {
        nodes: {
          n2: node(system.build(own, onFallback).program('n2') as KeyValueRaftProgram, follower, 'n1', 'n3'),
          n3: node(raftServerWithRules({}, perMessage), { ...leader, leaderMatchIndex: { n4: 99 } }, 'n2'),
          Ana: requestSenderProgram('n3', 'set y 5'),
        },
        faults: { timeouts: { 'n3 heartbeat': 1 }, copies: 1 },
        history: commitHistory,
        violation: (at) =>
          committedEntryViolation(at) ??
          findLostAcknowledgedEntry(at, 'n3', 'n2') ??
          findUnreplicatedEntry(at, 'n3', 'n2') ??
          wrongVote(at, currentTerm, votedFor),
      };
    };
    const voted = (currentTerm: number) => ({ currentTerm, votedFor: 'n5' });
    const two = world({ terms: [1], commitIndex: 1, vote: voted(1) }, { terms: [1, 3], commitIndex: 1 });
    return [
      world({ terms: [], vote: voted(1) }, { terms: [1, 1] }),
      world({ terms: [1, 1], vote: voted(2) }, { terms: [2] }),
      world({ terms: [1, 1], commitIndex: 1, vote: voted(2) }, { terms: [1, 1, 2, 2], commitIndex: 2 }, 3),
      world({ terms: [1, 2, 2, 2], commitIndex: 1, vote: voted(2) }, { terms: [1, 1, 3], commitIndex: 2 }),
      {
        ...two,
        nodes: {
          ...two.nodes,
          n1: node(
            raftServerWithRules({}, 1),
            { terms: [1, 2, 2], commitIndex: 1, leaderMatchIndex: {} },
            'n2',
          ),
        },
        faults: { timeouts: { 'n1 heartbeat': 1, 'n3 heartbeat': 1 } },
      },
    ];
  },
};

/** AppendEntries can advance the term, but never casts a vote. */
function wrongVote({ nodes }: GlobalState, term: number, candidate: string | null): string | null {
  const { currentTerm, votedFor } = nodes['n2']!.state as ExerciseRaftServer;
  if (currentTerm === term)
    return votedFor === candidate
      ? null
      : `n2 voted for ${candidate} in term ${term}, but lost its record of the vote.`;
  return votedFor === null
    ? null
    : `n2 hasn’t voted in term ${currentTerm}, but its votedFor is ${votedFor}.`;
}
