import { assertRequirement, clearHistory, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import { Server, type PreVote } from '#exercise/raft/pre-vote';

const logOf = (terms: readonly number[]) => terms.map((term, at) => ({ term, command: `seat ${at + 1}` }));

/** By default, a follower in term 1 that voted for n1, and had its last heartbeat at 0 ms. */
const serverNamed = (id: string, fields: Partial<Server> = {}, clusterSize = 3): Server =>
  Object.assign(
    new Server(id, clusterSize),
    { currentTerm: 1, votedFor: 'n1', log: logOf([1, 1]), lastHeartbeatAt: 0 },
    fields,
  );

type Standing = Pick<Server, 'role' | 'currentTerm' | 'votedFor'>;

const describeServer = ({ role, currentTerm, votedFor }: Standing) =>
  `a ${role} in term ${currentTerm} that has voted for ${votedFor ?? 'nobody'}`;

function timeOut(server: Server): PreVote {
  const { id, currentTerm, votedFor, log } = server;
  const request = server.onElectionTimeout();
  recordStep(`${id} times out, and sends a PreVote for term ${request.term}`);
  assertRequirement(
    1,
    server.currentTerm === currentTerm,
    `${id} moved to term ${server.currentTerm} without a majority. When it rejoins, that term deposes the leader.`,
  );
  assertRequirement(
    1,
    server.votedFor === votedFor,
    votedFor === null
      ? `${id}’s timeout set \`votedFor\` to ${server.votedFor}, so it can no longer vote for a real candidate in term ${currentTerm}.`
      : `${id} voted for ${votedFor} in term ${currentTerm}, but its timeout set \`votedFor\` to ${server.votedFor}, so that term can have two leaders.`,
  );
  assertRequirement(
    1,
    server.role === 'pre-candidate',
    `${id} is a ${server.role} after its timeout, instead of a pre-candidate.`,
  );
  assertRequirement(
    1,
    request.term === currentTerm + 1,
    `${id} asks about term ${request.term}, but would run in term ${currentTerm + 1}, so the replies tell it nothing.`,
  );
  assertRequirement(
    1,
    request.lastLogIndex === log.length && request.lastLogTerm === (log.at(-1)?.term ?? 0),
    `${id}’s request misstates its last entry, so the voters can’t tell whether it has Mia’s seat.`,
  );
  return request;
}

/** @param objection why the voter must reject the request, if it must */
function deliver(voter: Server, request: PreVote, now: number, objection?: string): void {
  const { id, currentTerm, lastHeartbeatAt } = voter;
  const before = describeServer(voter);
  const { term, voteGranted } = voter.onPreVote({ ...request }, now);
  recordStep(
    `At ${now} ms, ${id} ${voteGranted ? 'grants' : 'rejects'} a PreVote for term ${request.term}. It was ${before}, and ${lastHeartbeatAt < 0 ? 'has never had a heartbeat' : `had its last heartbeat at ${lastHeartbeatAt} ms`}`,
  );
  assertRequirement(
    1,
    describeServer(voter) === before,
    `A PreVote alone turned ${id} into ${describeServer(voter)}. One server can disrupt the sales without any majority.`,
  );
  assertRequirement(
    1,
    voter.lastHeartbeatAt === lastHeartbeatAt,
    `${id} took a PreVote for a heartbeat, so it will reject a needed election.`,
  );
  assert(
    term === currentTerm,
    `${id} is in term ${currentTerm}, but its reply says ${term}, so the sender is misled about the latest term.`,
  );
  if (objection)
    assertRequirement(
      2,
      !voteGranted,
      `${id} granted the pre-vote, although ${objection}. The election would stop the sales for nothing.`,
    );
  else
    assertRequirement(
      2,
      voteGranted,
      `${id} rejected a server that could win, although it has no leader. The sales can’t resume.`,
    );
}

/** Like `deliver`, for a case that has no earlier steps. */
function ask(...args: Parameters<typeof deliver>): void {
  clearHistory();
  deliver(...args);
}

function reply(server: Server, from: string, voteGranted: boolean, term = 1): void {
  server.onPreVoteReply(from, { term, voteGranted });
  recordStep(
    `${from}, in term ${term}, ${voteGranted ? 'grants' : 'rejects'} it: ${server.id} is ${describeServer(server)}`,
  );
}

const expectToWait = ({ id, role, currentTerm, clusterSize }: Server, grants: number) =>
  assert(
    role === 'pre-candidate' && currentTerm === 1,
    role === 'follower'
      ? `${id} gave up, although it could still get a majority.`
      : `${id} started an election with ${grants} of ${clusterSize} pre-votes since its last timeout. Its new term can depose a healthy leader.`,
  );

const preVote = (term: number, terms: readonly number[] = [1, 1]): PreVote => ({
  term,
  lastLogIndex: terms.length,
  lastLogTerm: terms.at(-1) ?? 0,
});

it(
  'an isolated server stays in its term',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which term is the server in, and which one does it ask about?',
        'Propose `currentTerm + 1` in the request, and change neither `currentTerm` nor `votedFor`.',
      ],
    },
  },
  () => {
    const cases: Partial<Server>[] = [
      {},
      { log: [] },
      { votedFor: null },
      { role: 'candidate', currentTerm: 3, votedFor: 'n3', log: logOf([1, 2]) },
    ];
    for (const fields of cases) {
      clearHistory();
      const n3 = serverNamed('n3', fields);
      recordStep(`n3 is ${describeServer(n3)}`);
      timeOut(n3);
      timeOut(n3);
    }
  },
);

it(
  'a PreVote doesn’t change the voter',
  {
    meta: {
      requirement: 1,
      hint: [
        'In other messages, `term` is a term that the sender is in. Is any server in the term of a PreVote?',
        'Don’t adopt the term of a PreVote, whether or not you grant it. Only read the voter’s fields.',
      ],
    },
  },
  () => {
    ask(serverNamed('n1', { role: 'leader' }), preVote(2, [1]), 1000, 'the sender lacks Mia’s seat');
    for (const role of ['follower', 'pre-candidate', 'candidate'] as const) {
      const n2 = serverNamed('n2', { role });
      ask(n2, preVote(2), 1000);
      ask(n2, preVote(2), 1001);
    }
  },
);

it(
  'nobody grants a pre-vote while it has a leader',
  {
    meta: {
      requirement: 2,
      hint: [
        'When did the leader last receive a heartbeat?',
        'Reject the request if `role` is `leader`, or if the last heartbeat is more recent than the minimum election timeout.',
      ],
    },
  },
  () => {
    ask(serverNamed('n2'), preVote(2), 149, 'it has just heard from the leader');
    ask(serverNamed('n1', { role: 'leader' }), preVote(2), 5000, 'it’s the leader itself');
    ask(serverNamed('n2', { lastHeartbeatAt: 900 }), preVote(7), 950, 'it has just heard from the leader');
    ask(serverNamed('n2'), preVote(2), 151);
    ask(serverNamed('n2', { lastHeartbeatAt: -Infinity, log: [] }), preVote(2, []), 10);
    ask(serverNamed('n1', { role: 'leader' }), preVote(7, [1, 1, 6]), 5000, 'it’s the leader itself');
  },
);

it(
  'nobody grants a pre-vote to a server that it wouldn’t vote for',
  {
    meta: {
      requirement: 2,
      hint: [
        'Would this voter grant a real vote in the proposed term?',
        'The proposed term must be higher than `currentTerm`, and `isUpToDate` must hold.',
      ],
    },
  },
  () => {
    const voter = () => serverNamed('n2', { currentTerm: 3, log: logOf([1, 2, 2]) });
    for (const terms of [
      [1, 2],
      [1, 1, 1, 1],
    ])
      ask(voter(), preVote(4, terms), 1000, 'the sender lacks Mia’s seat');
    for (const term of [2, 3])
      ask(voter(), preVote(term, [1, 2, 2]), 1000, 'the proposed term has already begun');
    ask(voter(), preVote(5, [1, 3]), 1000);
  },
);

it(
  'a majority of pre-votes starts one election',
  {
    meta: {
      requirement: 3,
      hint: [
        'Who has granted a pre-vote, counting the server itself? Does a voter have to be in the same term?',
        'Count each granting server once, even one in an earlier term. Start the election at more than half, and only as a pre-candidate.',
      ],
    },
  },
  () => {
    for (const size of [4, 5]) {
      clearHistory();
      const n3 = serverNamed('n3', {}, size);
      timeOut(n3);
      reply(n3, 'n2', true);
      reply(n3, 'n2', true);
      reply(n3, 'n1', false);
      expectToWait(n3, 2);
      reply(n3, 'n4', true, 0);
      const isCandidate = () => n3.role === 'candidate' && n3.currentTerm === 2 && n3.votedFor === 'n3';
      assert(
        isCandidate(),
        `n3 has 3 of ${size} pre-votes, but isn’t a candidate in term 2 with its own vote. The sales can’t resume.`,
      );
      reply(n3, 'n2', true);
      assert(isCandidate(), 'A late reply ended n3’s election in term 2, so the sales are delayed again.');
    }
    for (const size of [3, 6, 7]) {
      clearHistory();
      const n3 = serverNamed('n3', {}, size);
      timeOut(n3);
      const voters = ['n2', 'n4', 'n5'].slice(0, Math.floor(size / 2));
      for (const [at, voter] of voters.entries()) {
        expectToWait(n3, at + 1);
        reply(n3, voter, true);
      }
      assert(
        n3.role === 'candidate' && n3.currentTerm === 2,
        `n3 has ${voters.length + 1} of ${size} pre-votes, but isn’t a candidate in term 2. The sales can’t resume.`,
      );
    }
  },
);

it(
  'pre-votes don’t add up across timeouts',
  {
    meta: {
      requirement: 3,
      hint: [
        'n2 had no leader when it granted its pre-vote. Does that still hold a timeout later?',
        'At each timeout, start over with only the server’s own pre-vote.',
      ],
    },
  },
  () => {
    for (const hasHeartbeat of [false, true]) {
      clearHistory();
      const n3 = serverNamed('n3', {}, 5);
      timeOut(n3);
      reply(n3, 'n2', true);
      if (hasHeartbeat) {
        n3.role = 'follower';
        recordStep('A heartbeat makes n3 a follower again');
        reply(n3, 'n5', true);
        assert(
          n3.role === 'follower' && n3.currentTerm === 1,
          'A late reply made n3 abandon a healthy leader.',
        );
      }
      timeOut(n3);
      reply(n3, 'n4', true);
      expectToWait(n3, 2);
      reply(n3, 'n2', true);
      assert(
        n3.currentTerm === 2,
        'n3 has 3 of 5 pre-votes since its last timeout, but doesn’t run in term 2. The sales can’t resume.',
      );
    }
  },
);

it(
  'a newer term in a reply is adopted',
  {
    meta: {
      requirement: 4,
      hint: [
        'The term in a request is only proposed. What about the term in a reply?',
        'Call `adoptIfNewer` first for every reply, whatever the server’s role.',
      ],
    },
  },
  () => {
    for (const role of ['pre-candidate', 'candidate', 'follower', 'leader'] as const) {
      clearHistory();
      const n3 = serverNamed('n3');
      timeOut(n3);
      n3.role = role;
      if (role !== 'pre-candidate') recordStep(`n3 has become a ${role}`);
      reply(n3, 'n2', false, 5);
      assert(
        describeServer(n3) === describeServer(serverNamed('n3', { currentTerm: 5, votedFor: null })),
        `n3 has learned of term 5, but is ${describeServer(n3)}. It has to follow in term 5, with no vote, to take part in the next election.`,
      );
    }
  },
);

it(
  'the rules hold for other orders of events',
  {
    meta: {
      hint: [
        'Follow these steps through your code. Which fields does each one change, and which should it change?',
        'A timeout starts the count over, and a PreVote changes nothing. For a reply, first adopt any term above `currentTerm`. Then count a grant, but only as a pre-candidate.',
      ],
    },
  },
  () => {
    const choices = ['grant', 'rejection', 'newer term', 'timeout', 'heartbeat', 'PreVote'] as const;
    for (const size of [3, 5])
      for (const steps of shortSequences(choices, { maxLength: 4, maxPerLength: 216 })) {
        const n3 = serverNamed('n3', {}, size);
        recordStep(`n3 is ${describeServer(n3)}, in a cluster of ${size}`);
        let expected: Standing = { role: 'follower', currentTerm: 1, votedFor: 'n1' };
        let [now, heartbeatAt, askedIn, grants] = [0, 0, 1, 0];
        // The last steps show whether the count is right, and whether the server can run again.
        for (const step of ['timeout', ...steps, 'grant', 'timeout', 'grant'] as const) {
          const term: number = expected.currentTerm;
          if (step === 'timeout') {
            [now, askedIn, grants, expected.role] = [now + 300, term, 1, 'pre-candidate'];
            timeOut(n3);
          } else if (step === 'heartbeat') {
            n3.role = expected.role = 'follower';
            n3.lastHeartbeatAt = heartbeatAt = now;
            recordStep(`At ${now} ms, n3 gets a heartbeat, and follows its sender`);
          } else if (step === 'PreVote') {
            deliver(
              n3,
              preVote(term + 1, [1, 1, 1]),
              now,
              now === heartbeatAt ? 'it has just heard from the leader' : undefined,
            );
          } else if (step === 'grant') {
            reply(n3, size === 5 && grants === 2 ? 'n4' : 'n2', true, askedIn);
            if (++grants > size / 2 && expected.role === 'pre-candidate')
              expected = { role: 'candidate', currentTerm: term + 1, votedFor: 'n3' };
          } else {
            if (step === 'newer term') expected = { role: 'follower', currentTerm: term + 1, votedFor: null };
            reply(n3, 'n1', false, expected.currentTerm);
          }
          assertRequirement(
            step === 'newer term' ? 4 : 3,
            describeServer(n3) === describeServer(expected),
            `n3 should now be ${describeServer(expected)}, but it’s ${describeServer(n3)}.`,
          );
        }
      }
  },
);
