import { isUpToDate } from '#solution/raft/grant-vote';
import { muted } from '#systems/harness/small-model';
import type { ExerciseOrders, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import { beginningWith, type Program, type Server } from '#systems/harness/raft/cluster';
import {
  elected,
  latestElection,
  nobodyLeads,
  twoLeaders,
  wrongElection,
} from '#systems/harness/raft/elections';
import { system } from './system.ts';

/** The terms of the entries in a log. */
type Terms = readonly number[];

const nine = Array.from({ length: 9 }, () => 1);

/** What one server has, and what all others have. Of the candidate and the voters, each is one of them in turn. */
const logs: readonly (readonly [Terms, Terms])[] = [
  [[1], [1, 1]],
  [
    [1, 1, 1],
    [1, 2],
  ],
  [
    [1, 9],
    [1, 10],
  ],
  [nine, [...nine, 1]],
];

export const orders: ExerciseOrders = {
  of: 'two elections',
  within: 'three servers, one duplicated message or one crash of the voter',
  worlds(own, lent) {
    const { program } = system.build(own, lent);
    const world = (candidate: Terms, voters: Terms, rest: Partial<ModelInstance>): ModelInstance => ({
      nodes: Object.fromEntries(
        ['n1', 'n2', 'n3'].map((name) => [
          name,
          muted(
            beginningWith(program(name) as Program, {
              terms: name === 'n1' ? candidate : voters,
              commitIndex: 1,
            }),
            ({ kind }) => kind.startsWith('RequestVote'),
          ),
        ]),
      ),
      past: elected,
      damage: twoLeaders,
      broken: wrongElection,
      ...rest,
    });
    const alone = (candidate: Terms, voters: Terms) =>
      world(candidate, voters, {
        faults: { timeouts: { 'n1 election': 2 } },
        broken: (at) =>
          wrongElection(at) ?? wrongLog(at, candidate, voters) ?? wrongWinner(at, canWin(candidate, voters)),
      });
    const together = (faults: ModelInstance['faults']) =>
      world([1], [1], { faults, broken: (at) => wrongElection(at) ?? nobodyLeads(at) });
    const both = { 'n1 election': 1, 'n3 election': 1 };
    return [
      ...logs.flatMap(([one, other]) => [alone(one, other), alone(other, one)]),
      together({ timeouts: both, crashes: { n2: 1 } }),
      together({ timeouts: both, copies: 1 }),
    ];
  },
};

const canWin = (candidate: Terms, voters: Terms): boolean =>
  isUpToDate(
    { term: 0, lastLogIndex: candidate.length, lastLogTerm: candidate.at(-1)! },
    voters.map((term) => ({ term, command: '' })),
  );

function wrongWinner(at: GlobalState, canWin: boolean): string | null {
  const isElected = latestElection(at)[1] === 'n1';
  if (isElected && !canWin) return 'n1 is the leader, but lacks the others’ last entry.';
  return canWin && !isElected && at.packets.length === 0 && at.left.timeouts['n1 election']! < 2
    ? 'n1 has every reply and an up-to-date log, but it isn’t the leader.'
    : null;
}

/** An election deletes nothing. Only a leader adds an entry. */
function wrongLog({ nodes }: GlobalState, candidate: Terms, voters: Terms): string | null {
  const wrong = Object.keys(nodes).find((name) => {
    const { log, commitIndex } = nodes[name]!.state as Server;
    return log.entries.length < (name === 'n1' ? candidate : voters).length || commitIndex !== 1;
  });
  return wrong === undefined
    ? null
    : `${wrong} changed its log or its commitIndex while handling RequestVote.`;
}
