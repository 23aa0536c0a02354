import { expect, it } from 'vitest';
import { journal } from '../../../src/systems/ordering/index.ts';
import { raftServer, type Message, type Server } from '../../../src/systems/raft/index.ts';
import { quorumValue } from '../../../src/systems/raft/majority.ts';
import { findCounterexample } from '../../../src/sim/model-check/bfs.ts';
import type { ModelAction, GlobalState } from '../../../src/sim/model-check/global-state.ts';
import { createStateSpace, type StateSpace } from '../../../src/sim/model-check/state-space.ts';
import { cachedTest } from '../cached.ts';

type Node = Server<readonly string[], string>;
type Nodes = { readonly n1: Node; readonly n2: Node; readonly n3: Node };
type RaftMessage = Message<readonly string[], string>;
type ClusterState = GlobalState<Nodes, RaftMessage>;
type Action = ModelAction<RaftMessage>;

/**
 * For each log index, the term of the first entry committed there, and the term in which it was committed.
 */
type Committed = Readonly<Record<number, readonly [term: number, by: number]>>;

/**
 * The smallest state space in which Figure 8 of the Raft paper can happen: three servers, where n1 and n3
 * can't reach each other and each start up to three elections.
 */
function figure8Space(hasRule: boolean): StateSpace<ClusterState, Action> {
  const server = raftServer(journal, {
    preVote: false,
    entriesPerMessage: 1,
    rules: hasRule
      ? {}
      : { advanceCommit: (_log, index, _term, reached) => Math.max(index, quorumValue(reached)) },
  });
  const space = createStateSpace<Nodes, RaftMessage>({
    nodes: { n1: server, n2: server, n3: server },
    faults: { timeouts: { 'n1 election': 3, 'n3 election': 3 } },
    isIgnored: ({ from, to }) => from !== 'n2' && to !== 'n2',
    history: {
      start: {},
      add: (past, nodes) =>
        Object.values<ClusterState['nodes']['n1']>(nodes).reduce<Committed>((committed, { state }) => {
          const fresh = state.log.entries
            .slice(0, state.commitIndex)
            .flatMap(({ term }, at) => (committed[at] ? [] : [[at, [term, state.currentTerm]] as const]));
          return fresh.length > 0 ? { ...committed, ...Object.fromEntries(fresh) } : committed;
        }, past as Committed),
    },
    violation: ({ history, nodes }) => {
      const lost = Object.values<ClusterState['nodes']['n1']>(nodes).some(
        ({ state: { log, role, commitIndex, currentTerm } }) =>
          Object.entries(history as Committed).some(
            ([at, [term, by]]) =>
              log.entries[Number(at)]?.term !== term &&
              (commitIndex > Number(at) || (role.kind === 'leader' && currentTerm > by)),
          ),
      );
      return lost ? 'a committed entry is lost' : null;
    },
  });
  return { ...space, after: (at, move) => applyAtomically(space, at, move) };
}

/**
 * Treats a request and its reply as one action, and likewise a timeout up to the candidacy. Single messages
 * would give too many interleavings.
 */
function applyAtomically(
  space: StateSpace<ClusterState, Action>,
  before: ClusterState,
  move: Action,
): ClusterState {
  let after = space.after(before, move);
  if (move.kind === 'timeout') {
    while (after.nodes[move.node as 'n1'].state.role.kind !== 'candidate')
      after = { ...space.after({ ...after, faultBudget: before.faultBudget }, move) };
    return after;
  }
  const reply = after.packets.find(
    (packet) => !before.packets.includes(packet) && packet.message.kind.endsWith('Reply'),
  );
  return reply ? space.after(after, { kind: 'deliver', packet: reply }) : after;
}

const sources = [
  'src/sim',
  'src/systems/raft',
  'src/systems/ordering',
  'test/exercises/raft',
  'test/course/raft/figure-8.test.ts',
];

it('finds Figure 8 by exploring every interleaving, and proves that the commit rule prevents it', () =>
  cachedTest('figure-8', sources, () => {
    const { counterexample } = findCounterexample(figure8Space(false));
    expect(counterexample?.violation).toBe('a committed entry is lost');
    expect(counterexample?.actions).toHaveLength(13);
    expect(findCounterexample(figure8Space(true))).toMatchObject({ counterexample: null, isComplete: true });
  }));
