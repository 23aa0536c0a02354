import { isUpToDate } from '#solution/raft/request-vote';
import { withMessageFilter } from '#systems/harness/model-adapters';
import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';
import {
  withInitialState,
  type KeyValueRaftProgram,
  type ExerciseRaftServer,
} from '#systems/harness/raft/cluster';
import {
  electionHistory,
  latestTermAndWinner,
  findLeaderlessTerm,
  electionSafetyViolation,
  electionRuleViolation,
} from '#systems/harness/raft/election-invariants';
import { system } from './system.ts';

/** The terms of the entries in a log. */
type Terms = readonly number[];

const nine = Array.from({ length: 9 }, () => 1);

/** Pairs of logs. Each pair is checked both ways: one log for the candidate, and the other for the voters. */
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

export const modelCheckSpec: ExerciseModelCheck = {
  subject: 'two elections',
  bounds: 'three servers, one duplicated message or one crash of the voter',
  models(own, onFallback) {
    const { program } = system.build(own, onFallback);
    const world = (candidate: Terms, voters: Terms, rest: Partial<ModelInstance>): ModelInstance => ({
      nodes: Object.fromEntries(
        ['n1', 'n2', 'n3'].map((name) => [
          name,
          withMessageFilter(
            withInitialState(program(name) as KeyValueRaftProgram, {
              terms: name === 'n1' ? candidate : voters,
              commitIndex: 1,
            }),
            ({ kind }) => kind.startsWith('RequestVote'),
          ),
        ]),
      ),
      history: electionHistory,
      consequence: electionSafetyViolation,
      violation: electionRuleViolation,
      ...rest,
    });
    const oneCandidate = (candidate: Terms, voters: Terms) =>
      world(candidate, voters, {
        faults: { timeouts: { 'n1 election': 2 } },
        violation: (at) =>
          electionRuleViolation(at) ??
          wrongLog(at, candidate, voters) ??
          wrongWinner(at, canWin(candidate, voters)),
      });
    const twoCandidates = (faults: ModelInstance['faults']) =>
      world([1], [1], { faults, violation: (at) => electionRuleViolation(at) ?? findLeaderlessTerm(at) });
    const both = { 'n1 election': 1, 'n3 election': 1 };
    return [
      ...logs.flatMap(([one, other]) => [oneCandidate(one, other), oneCandidate(other, one)]),
      twoCandidates({ timeouts: both, crashes: { n2: 1 } }),
      twoCandidates({ timeouts: both, copies: 1 }),
    ];
  },
};

const canWin = (candidate: Terms, voters: Terms): boolean =>
  isUpToDate(
    { term: 0, lastLogIndex: candidate.length, lastLogTerm: candidate.at(-1)! },
    voters.map((term) => ({ term, command: '' })),
  );

function wrongWinner(at: GlobalState, canWin: boolean): string | null {
  const isElected = latestTermAndWinner(at)[1] === 'n1';
  if (isElected && !canWin) return 'n1 is the leader, but lacks the others’ last entry.';
  return canWin && !isElected && at.packets.length === 0 && at.faultBudget.timeouts['n1 election']! < 2
    ? 'n1 has every reply and an up-to-date log, but it isn’t the leader.'
    : null;
}

/** Handling RequestVote must not shorten the log or change `commitIndex`. */
function wrongLog({ nodes }: GlobalState, candidate: Terms, voters: Terms): string | null {
  const wrong = Object.keys(nodes).find((name) => {
    const { log, commitIndex } = nodes[name]!.state as ExerciseRaftServer;
    return log.entries.length < (name === 'n1' ? candidate : voters).length || commitIndex !== 1;
  });
  return wrong === undefined
    ? null
    : `${wrong} changed its log or its commitIndex while handling RequestVote.`;
}
