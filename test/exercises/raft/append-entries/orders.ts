import type { ExerciseOrders, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  beginningWith,
  serverWith,
  type Beginning,
  type Program,
  type Server,
} from '#systems/harness/raft/cluster';
import { committed, lostEntry, missingEntry, wrongCommit } from '#systems/harness/raft/commits';
import { client, muted, served } from '#systems/harness/small-model';
import { system } from './system.ts';

/** n4 and n5 are not there: n3 was elected with their votes, and n4 has whatever n3 has. */
const members = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const orders: ExerciseOrders = {
  of: 'AppendEntries from two leaders to one follower',
  within: 'one new entry, one heartbeat from each leader',
  worlds(own, lent) {
    const node = (program: Program, beginning: Beginning, ...hear: readonly string[]) =>
      muted(served(beginningWith(program, beginning), members), (_, to) => hear.includes(to));
    const world = (follower: Beginning, leader: Beginning, perMessage = 1): ModelInstance => {
      const { currentTerm, votedFor } = follower.vote!;
      return {
        nodes: {
          n2: node(system.build(own, lent).program('n2') as Program, follower, 'n1', 'n3'),
          n3: node(serverWith({}, perMessage), { ...leader, leads: { n4: 99 } }, 'n2'),
          Ana: client('n3', 'set y 5'),
        },
        faults: { timeouts: { 'n3 heartbeat': 1 }, copies: 1 },
        past: committed,
        broken: (at) =>
          wrongCommit(at) ??
          lostEntry(at, 'n3', 'n2') ??
          missingEntry(at, 'n3', 'n2') ??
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
          n1: node(serverWith({}, 1), { terms: [1, 2, 2], commitIndex: 1, leads: {} }, 'n2'),
        },
        faults: { timeouts: { 'n1 heartbeat': 1, 'n3 heartbeat': 1 } },
      },
    ];
  },
};

/** A leader's message brings a new term, and never a vote. */
function wrongVote({ nodes }: GlobalState, term: number, candidate: string | null): string | null {
  const { currentTerm, votedFor } = nodes['n2']!.state as Server;
  if (currentTerm === term)
    return votedFor === candidate
      ? null
      : `n2 voted for ${candidate} in term ${term}, but lost its record of the vote.`;
  return votedFor === null
    ? null
    : `n2 hasn’t voted in term ${currentTerm}, but its votedFor is ${votedFor}.`;
}
