import { failRequirement, recordStep } from '#suite';
import { describe, expect, it } from 'vitest';
import { handleRequestVote, isUpToDate, type RequestVote, type Voter } from '#exercise/raft/request-vote';

/** A log, given by the terms of its entries. */
type Terms = readonly number[];

const logOf = (terms: Terms) => terms.map((term, at) => ({ term, command: `deposit ${at + 1}` }));
const ones = (length: number): Terms => Array.from({ length }, () => 1);

const request = (term: number, terms: Terms = [1, 1]): RequestVote => ({
  term,
  lastLogIndex: terms.length,
  lastLogTerm: terms.at(-1) ?? 0,
});

/** By default, a server in term 2 that hasn't voted. It doesn't know yet that its entry 2 is committed. */
const voter = (more: Partial<Voter> = {}): Voter => ({
  currentTerm: 2,
  votedFor: null,
  log: logOf([1, 1]),
  commitIndex: 1,
  ...more,
});

const describeEnd = (index: number, term: number) =>
  index === 0 ? 'an empty log' : `a log that ends with entry ${index} of term ${term}`;

/** Sends one request, checks the outcome against the rules for terms and votes, and returns the voter. */
function ask(given: Voter, from: string, asked: RequestVote): Voter {
  const before = structuredClone(given);
  const { term, lastLogIndex, lastLogTerm } = asked;
  const ownTerm = before.log.at(-1)?.term ?? 0;
  const result = handleRequestVote(given, from, { ...asked });
  if (!result?.voter || !result.reply)
    expect.fail(`${from} gets no reply: \`handleRequestVote\` must return \`{ voter, reply }\`.`);
  const { voter: after, reply } = result;
  function fail(requirement: number | undefined, consequence: string): never {
    recordStep(
      `The voter is in term ${before.currentTerm}, has voted for ${before.votedFor ?? 'nobody'}, and has ${describeEnd(before.log.length, ownTerm)}`,
    );
    recordStep(`${from} asks for its vote in term ${term}, with ${describeEnd(lastLogIndex, lastLogTerm)}`);
    recordStep(`The reply has \`term\` ${reply.term} and \`voteGranted\` ${reply.voteGranted}`);
    recordStep(
      `The returned voter has \`currentTerm\` ${after.currentTerm} and \`votedFor\` ${after.votedFor}`,
    );
    return failRequirement(requirement, consequence);
  }

  const currentTerm = Math.max(term, before.currentTerm);
  const earlierVote = term > before.currentTerm ? null : before.votedFor;
  const objection: Parameters<typeof fail> | undefined =
    term < currentTerm
      ? [
          3,
          `${from} got a vote for term ${term}, which is over. The voter might have voted for another server in that term.`,
        ]
      : earlierVote !== null && earlierVote !== from
        ? [
            2,
            `The voter voted for both ${earlierVote} and ${from} in term ${term}, so that term can have two leaders.`,
          ]
        : lastLogTerm < ownTerm || (lastLogTerm === ownTerm && lastLogIndex < before.log.length)
          ? [
              1,
              `${from} got the vote, although it lacks the voter’s last entry. If that’s Ana’s deposit and ${from} wins, her €50 is gone.`,
            ]
          : undefined;
  if (reply.voteGranted && objection) fail(...objection);
  // A reply doesn't say which rule rejected the candidate.
  if (!reply.voteGranted && !objection)
    fail(
      earlierVote === from ? 2 : undefined,
      earlierVote === from
        ? `${from} asked again and was rejected. If the first reply was lost, so is a vote that nobody else can get.`
        : `${from} was rejected, although it’s up to date and the voter hasn’t voted in term ${term}. The bank stays without a leader.`,
    );
  if (after.currentTerm !== currentTerm)
    fail(
      term > before.currentTerm ? 4 : term < before.currentTerm ? 3 : 5,
      `The voter has seen term ${currentTerm}, but is now in term ${after.currentTerm}. ${after.currentTerm < currentTerm ? 'It would accept entries from a leader that has been replaced.' : `It would reject the leader of term ${currentTerm}.`}`,
    );
  if (reply.term !== currentTerm)
    fail(
      3,
      `The reply carries term ${reply.term}, so ${from} can’t tell that it comes from a voter in term ${currentTerm}.`,
    );
  const vote = reply.voteGranted ? from : earlierVote;
  const hasKeptOldVote =
    term > before.currentTerm && before.votedFor !== null && after.votedFor === before.votedFor;
  if (after.votedFor !== vote)
    fail(
      hasKeptOldVote ? 4 : 2,
      vote === null
        ? `The voter hasn’t voted in term ${currentTerm}, but \`votedFor\` is ${after.votedFor}. It would reject a candidate that deserves its vote.`
        : `The voter voted for ${vote} in term ${currentTerm}, but \`votedFor\` is ${after.votedFor}. It can vote again, and elect a second leader.`,
    );
  return after;
}

describe('of two logs', { meta: { requirement: 1 } }, () => {
  it(
    'that end with the same index and term, each is at least as up to date as the other, even if both are empty',
    {
      meta: {
        hint: [
          'Who can win if all logs are equal, as in the very first election?',
          'An equal log is up to date. The last index is `log.length`. An empty log has no last entry, so use 0 as its last term.',
        ],
      },
    },
    () => {
      expect(
        isUpToDate(request(2, [1, 1]), logOf([1, 1])),
        'A candidate with the same log as the voter is rejected, so a cluster that’s in sync can’t elect a leader.',
      ).toBe(true);
      expect(
        isUpToDate(request(1, []), []),
        'A new cluster can’t elect its first leader: a candidate with an empty log is rejected by a voter with an empty log.',
      ).toBe(true);
    },
  );

  it(
    'that end in the same term, the longer one is more up to date',
    {
      meta: {
        hint: [
          'Both logs end in the same term. What tells you that one of them lacks an entry?',
          'The voter’s last entry is `log[log.length - 1]`, and its index is `log.length`. If the last terms are equal, compare the indexes as numbers.',
        ],
      },
    },
    () => {
      for (const length of [2, 10]) {
        expect(
          isUpToDate(request(2, ones(length - 1)), logOf(ones(length))),
          `n5 lacks entry ${length}, Ana’s deposit, but counts as up to date. If it wins, her €50 is gone.`,
        ).toBe(false);
        expect(
          isUpToDate(request(2, ones(length)), logOf(ones(length - 1))),
          'A candidate that has all of the voter’s entries, and Ana’s deposit too, is rejected.',
        ).toBe(true);
      }
    },
  );

  it(
    'the one whose last entry has the higher term is more up to date, however short it is',
    {
      meta: {
        hint: [
          'A leader that’s cut off keeps appending entries that are never committed. Is its long log the better one?',
          'Compare the last terms first, as numbers. The indexes count only if the terms are equal.',
        ],
      },
    },
    () => {
      for (const term of [2, 10]) {
        const [long, short] = [
          [1, 1, 1, term - 1],
          [1, term],
        ];
        expect(
          isUpToDate(request(term + 1, long), logOf(short)),
          `A candidate with a long log from term ${term - 1} counts as up to date, although it lacks Ana’s deposit from term ${term}.`,
        ).toBe(false);
        expect(
          isUpToDate(request(term + 1, short), logOf(long)),
          `A candidate with Ana’s deposit from term ${term} is rejected by a voter whose longer log ends in term ${term - 1}.`,
        ).toBe(true);
      }
    },
  );

  it(
    'every entry counts, not only those that the voter knows to be committed',
    {
      meta: {
        hint: [
          'Does a follower know right away that its last entry has been committed?',
          'Check `isUpToDate` with the voter’s whole log. If it fails, reject the request, and leave `votedFor` as it is.',
        ],
      },
    },
    () => void ask(voter(), 'n5', request(2, [1])),
  );
});

describe('within one term, a server', { meta: { requirement: 2 } }, () => {
  it(
    'votes for the first candidate that asks, and records the vote',
    {
      meta: {
        hint: [
          'When the next candidate asks, how will the voter know that it has voted?',
          'If you rejected this candidate, check what you compare `lastLogTerm` with: it has to be the term of the voter’s last entry, not `currentTerm`.',
          'Grant the vote if `votedFor` is null, and set `votedFor` to the candidate in the voter that you return.',
        ],
      },
    },
    () => void ask(voter(), 'n2', request(2)),
  );

  it(
    'votes for no other candidate, however up to date its log is',
    {
      meta: {
        hint: [
          'The first candidate might already have won with this vote. Can the voter take it back?',
          'If `votedFor` is another candidate, reject the request and keep `votedFor`.',
        ],
      },
    },
    () => {
      ask(voter({ votedFor: 'n2' }), 'n3', request(2, [1, 1, 1]));
      ask(voter({ votedFor: 'n10' }), 'n1', request(2));
      ask(voter({ votedFor: 'n1' }), 'n10', request(2));
    },
  );

  it(
    'votes for the same candidate again, and keeps the record: the first reply might have been lost',
    {
      meta: {
        hint: [
          'A candidate counts each voter once. Does a repeated vote do any harm?',
          'Grant the vote if `votedFor` is null or already this candidate.',
        ],
      },
    },
    () => void ask(voter({ votedFor: 'n2' }), 'n2', request(2)),
  );
});

describe('a request from an older term', () => {
  it(
    'is rejected, whichever server sends it, and changes nothing; the reply carries the voter’s own term',
    {
      meta: {
        requirement: 3,
        hint: [
          'Which term does `votedFor` belong to, and what does the sender need to learn?',
          'Compare the terms first. If the request’s is lower, change nothing, and reject it with the voter’s `currentTerm`.',
        ],
      },
    },
    () => {
      for (const votedFor of [null, 'n2']) ask(voter({ currentTerm: 3, votedFor }), 'n2', request(2));
    },
  );
});

describe('a newer term', { meta: { requirement: 4 } }, () => {
  it(
    'is adopted, even if the vote is rejected, and the reply carries it',
    {
      meta: {
        hint: [
          'Does the voter’s term depend on its decision? Does the decision depend on whether the term is new?',
          'Adopt the term first. Then decide about the vote, as for any request in the current term.',
        ],
      },
    },
    () => {
      ask(voter({ currentTerm: 1 }), 'n2', request(2));
      ask(voter({ currentTerm: 1 }), 'n5', request(2, [1]));
      ask(voter({ currentTerm: 9 }), 'n2', request(10));
    },
  );

  it(
    'clears the vote from the previous term',
    {
      meta: {
        hint: [
          'The voter voted for n1 in term 1. Whom has it voted for in term 2?',
          'Set `votedFor` to null when you adopt a term, even if you then reject the candidate.',
        ],
      },
    },
    () => {
      ask(voter({ currentTerm: 1, votedFor: 'n1' }), 'n2', request(2));
      ask(voter({ currentTerm: 1, votedFor: 'n1' }), 'n5', request(2, [1]));
    },
  );
});

/** Every combination of a few terms, votes and logs. */
function* combinations(): Iterable<[Voter, RequestVote]> {
  const logs = [[], [1], [1, 1], [1, 2], [1, 1, 1], [1, 2, 2], [3], [1, 1, 3, 3]];
  for (const own of logs)
    for (const other of logs)
      for (const term of [4, 5, 6, 9])
        for (const votedFor of [null, 'n2', 'n3']) {
          // A candidate's log doesn't change during its election, so one that has the vote is up to date.
          if (term === 5 && votedFor === 'n2' && own !== other) continue;
          const commitIndex = Math.floor(own.length / 2);
          yield [{ currentTerm: 5, votedFor, log: logOf(own), commitIndex }, request(term, other)];
        }

  // A new server, or one whose log ends in its current term and is all committed.
  const prefixes = [[], [1], [1, 1], [1, 1, 9], [1, 1, 9, 10]];
  for (const own of prefixes)
    for (const other of prefixes)
      for (const term of [1, 2, 10, 11].filter((each) => each > (other.at(-1) ?? 0))) {
        const [currentTerm, votedFor] = [own.at(-1) ?? 0, own.length > 1 ? 'n3' : null];
        yield [{ currentTerm, votedFor, log: logOf(own), commitIndex: own.length }, request(term, other)];
      }
}

it(
  'the rules hold for other terms, votes and logs',
  {
    meta: {
      hint: [
        'Which of your branches handles this request, and which rule does it skip?',
        'Adopt a newer term first. Then grant the vote only if the term, `votedFor` and the log all allow it.',
      ],
    },
  },
  () => {
    for (const [before, asked] of combinations()) ask(before, 'n2', asked);
  },
);

it(
  'a RequestVote changes neither the log nor commitIndex, whether or not the vote is granted',
  {
    meta: {
      requirement: 5,
      hint: [
        'The candidate can still lose. What does its request prove about the voter’s entries?',
        'Change only `currentTerm` and `votedFor`. To read the last entry, use `log.at(-1)`: `log.pop()` removes it.',
      ],
    },
  },
  () => {
    for (const [before, asked] of combinations()) {
      const { log, commitIndex } = structuredClone(before);
      const after = ask(before, 'n2', asked);
      const contents = (entries: Voter['log']) =>
        entries.map(({ term, command }) => `${command} (term ${term})`).join(', ') || 'nothing';
      if (contents(after.log) !== contents(log))
        expect.fail(
          `A request for a vote changed the voter’s log, which the leader relies on. It had ${contents(log)}, and now has ${contents(after.log)}.`,
        );
      if (after.commitIndex !== commitIndex)
        expect.fail(
          `A request for a vote moved \`commitIndex\` from ${commitIndex} to ${after.commitIndex}, although only a leader can say which deposits are committed.`,
        );
    }
  },
);
