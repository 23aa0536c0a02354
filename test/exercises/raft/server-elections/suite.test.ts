import {
  createFakeIo,
  createStageServer,
  logWithTerms,
  runClusterCase,
  withLaterStages,
} from '#course/harness';
import type { Server } from '#course/raft-server';
import {
  assertRequirement,
  clearHistory,
  dependentTest,
  failRun,
  recordStep,
  rerunSeedHint,
  seeds,
  shortSequences,
} from '#suite';
import { assert, describe, it, type TestContext } from 'vitest';
import {
  observeTerm,
  onElectionTimeout,
  onHeartbeat,
  onRequestVote,
  stage1,
} from '#exercise/raft/server-elections';

/** n1 in term 3, with two entries, of which the first is committed and applied. */
function createServer(change: Partial<Server>) {
  const server = createStageServer({ log: logWithTerms(1, 2), commitIndex: 1, lastApplied: 1, ...change });
  clearHistory();
  recordStep(`n1 is a ${server.role} in term 3, and has voted for ${server.votedFor ?? 'nobody'}`);
  function handle<Result>(event: string, handler: (io: ReturnType<typeof createFakeIo>['io']) => Result) {
    recordStep(event);
    const { io, calls } = createFakeIo(recordStep);
    const result = handler(io);
    assert(
      server.log.length === 2,
      `n1’s log went from 2 entries to ${server.log.length}. An election never changes a log: another server might have confirmed those entries.`,
    );
    assert(
      server.commitIndex === 1 && server.lastApplied === 1,
      `n1 had committed and applied entry 1, but now commitIndex is ${server.commitIndex} and lastApplied is ${server.lastApplied}.`,
    );
    return { result, sent: calls.requestVotes, hasReset: calls.timers.has('election') };
  }
  return {
    server,
    timeOut: () => handle('The election timer fires', (io) => onElectionTimeout(server, io)),
    observe: (term: number) => handle(`A message from term ${term} arrives`, () => observeTerm(server, term)),
    requestVote: (from: string, term: number, lastLogIndex: number) =>
      handle(
        `${from} asks for a vote in term ${term}, with ${lastLogIndex < 2 ? 'an outdated' : 'an up-to-date'} log`,
        (io) => {
          observeTerm(server, term);
          const reply = onRequestVote(server, io, from, { term, lastLogIndex, lastLogTerm: lastLogIndex });
          assert(
            typeof reply?.voteGranted === 'boolean',
            `${from} gets no reply: \`onRequestVote\` must return \`{ term, voteGranted }\`.`,
          );
          return reply;
        },
      ),
    heartbeat: (from: string, term: number) =>
      handle(`${from} sends a heartbeat in term ${term}`, (io) => {
        observeTerm(server, term);
        onHeartbeat(server, io, from, term);
      }),
  };
}

const follower: Partial<Server> = { role: 'follower', votedFor: 'n3', leader: 'n3' };
const candidate: Partial<Server> = { role: 'candidate', votedFor: 'n1' };
const leader: Partial<Server> = { role: 'leader', votedFor: 'n1' };

it(
  'starts an election at every timeout',
  {
    meta: {
      requirement: 1,
      hint: [
        'Who has to hear about the election, and what happens if nobody wins it?',
        'Call `startElection` once, and pass its request to `io.sendRequestVote` for each of `server.peers`. Clear `server.leader`, and call `io.resetElectionTimer()`.',
      ],
    },
  },
  () => {
    const { server, timeOut } = createServer(follower);
    for (const term of [4, 5]) {
      const { sent, hasReset } = timeOut();
      assert(
        server.role === 'candidate' && server.currentTerm === term && server.votedFor === 'n1',
        `n1 should now be a candidate in term ${term} that has voted for itself. It’s a ${server.role} in term ${server.currentTerm} that has voted for ${server.votedFor ?? 'nobody'}.`,
      );
      for (const peer of ['n2', 'n3'])
        assert(
          sent.some((request) => request.to === peer && request.term === term),
          `${peer} was never asked for its vote in term ${term}, so n1 can’t get it.`,
        );
      assert(sent.length === 2, `n1 has 2 peers, but sent ${sent.length} requests for votes.`);
      assert(hasReset, 'The election timer has stopped. If this vote is split, n1 will never try again.');
      assertRequirement(
        2,
        server.leader === null,
        `n1 still names ${server.leader} as its leader in term ${term}, so it would send Ana to a server that doesn’t lead that term.`,
      );
    }
  },
);

it(
  'leads immediately if it’s the only server',
  {
    meta: {
      requirement: 1,
      hint: 'Whose reply is a single server waiting for? `startElection` sets the role, so leave it as it is afterward.',
    },
  },
  () => {
    const { server, timeOut } = createServer({ members: ['n1'], peers: [] });
    recordStep('n1 has no peers');
    timeOut();
    assert(
      server.role === 'leader',
      `n1’s own vote is a majority, but it’s a ${server.role}. No reply will ever arrive to make it the leader, so keep the role that startElection sets.`,
    );
  },
);

it(
  'keeps a leader’s timer running, without an election',
  {
    meta: {
      requirement: 1,
      hint: 'A leader can be deposed by a candidate that then crashes. Who starts the next election? Reset the timer on a leader too, and do nothing else.',
    },
  },
  () => {
    const { server, timeOut } = createServer(leader);
    const { sent, hasReset } = timeOut();
    assert(
      server.role === 'leader' && server.currentTerm === 3 && sent.length === 0,
      'n1 was a working leader, but its own timer made it give up or ask for votes. Ana has to wait for a needless election.',
    );
    assert(
      hasReset,
      'The election timer has stopped. If n1 is deposed, it might never start an election again.',
    );
  },
);

it(
  'steps down and clears its vote for a newer term, and only for that',
  {
    meta: {
      requirement: 2,
      hint: 'Which fields belong to one term? For a higher term, set `currentTerm`, `role`, `votedFor` and `leader`. For any other, change nothing.',
    },
  },
  () => {
    for (const before of [leader, candidate, follower]) {
      const { server, observe } = createServer(before);
      for (const term of [2, 3]) {
        observe(term);
        assertRequirement(
          3,
          server.currentTerm === 3 && server.votedFor === before.votedFor,
          `n1 lost its term or its vote for ${before.votedFor}, so it can vote twice in term 3, and two leaders can win.`,
        );
        assert(
          server.role === before.role && server.leader === (before.leader ?? null),
          `Term ${term} isn’t news to n1, but it gave up its role or its leader. Ordinary messages would keep disrupting the cluster.`,
        );
      }
      observe(7);
      assert(
        server.currentTerm === 7,
        `n1 is in term ${server.currentTerm}, so servers in term 7 won’t work with it.`,
      );
      assert(
        server.role === 'follower',
        `n1 is a ${server.role} in term 7, although it never stood for election in that term.`,
      );
      assert(
        server.votedFor === null,
        `n1 carried its vote for ${server.votedFor} into term 7, so it will reject every other candidate.`,
      );
      assert(
        server.leader === null,
        `n1 would send Ana to ${server.leader}, but it doesn’t know who leads term 7.`,
      );
    }
  },
);

it(
  'records a vote, and gives its candidate time',
  {
    meta: {
      requirement: 4,
      hint: 'Where is the vote after `handleRequestVote` returns? Copy `voter.votedFor` to `server`, reset the timer if `reply.voteGranted`, and return `reply`. Only a heartbeat sets `leader`.',
    },
  },
  () => {
    const { server, requestVote } = createServer({});
    const { result, hasReset } = requestVote('n2', 4, 2);
    assert(
      result?.voteGranted && result.term === 4,
      'n2 is the first to ask in term 4, and its log is up to date, but it didn’t get n1’s vote for that term.',
    );
    assertRequirement(
      3,
      server.votedFor === 'n2',
      'n1 granted its vote without recording it, so n3 can get it too, and both can win.',
    );
    assert(
      hasReset,
      'n1 voted for n2 but left its timer running, so it can start a rival election before n2 has won.',
    );
    assertRequirement(
      2,
      server.leader === null,
      `n1 would send Ana to ${server.leader}, but it has only voted in term 4, and doesn’t know who wins.`,
    );
    assert(
      !requestVote('n3', 4, 2).result?.voteGranted,
      'n1 voted for both n2 and n3 in term 4, so both can win.',
    );
  },
);

it(
  'doesn’t postpone its own election for a candidate that it rejects',
  {
    meta: {
      requirement: 4,
      hint: 'n3 can’t win, but keeps asking. When would n1 get its turn? Reset the timer only if you grant the vote, and leave `role` and `leader` alone.',
    },
  },
  () => {
    const { server, requestVote } = createServer({ votedFor: 'n2' });
    for (const [term, lastLogIndex, votedFor] of [
      [3, 2, 'n2'],
      [2, 2, 'n2'],
      [4, 1, null],
    ] as const) {
      const { result, hasReset } = requestVote('n3', term, lastLogIndex);
      assert(
        result?.voteGranted === false,
        'n3 must be rejected, or it can win with a second vote or an outdated log.',
      );
      assertRequirement(
        3,
        server.votedFor === votedFor,
        `n1 rejected n3, yet its recorded vote is now for ${server.votedFor ?? 'nobody'} instead of ${votedFor ?? 'nobody'}.`,
      );
      assert(
        !hasReset,
        'n1 reset its timer for a candidate that it rejected. If n3 keeps asking, Ana never gets a leader.',
      );
    }
    assert(
      !createServer(follower).requestVote('n3', 2, 2).hasReset,
      'n1 reset its timer for a request from term 2, which is over.',
    );
    for (const before of [follower, candidate, leader]) {
      const { server, requestVote } = createServer(before);
      requestVote('n2', 3, 2);
      assertRequirement(
        3,
        server.role === before.role && server.leader === (before.leader ?? null),
        'n2 only asked for a vote in n1’s own term, but that changed n1’s role or leader.',
      );
    }
  },
);

it(
  'follows the leader of its term',
  {
    meta: {
      requirement: 3,
      hint: 'A term has one leader, so what does its heartbeat tell a candidate in that term? Set `role` and `leader`, reset the timer, and leave `votedFor` alone.',
    },
  },
  () => {
    for (const [before, term] of [
      [{ votedFor: 'n3' }, 3],
      [{ votedFor: 'n3', leader: 'n2' }, 3],
      [candidate, 3],
      [leader, 4],
    ] as const) {
      const { server, heartbeat } = createServer(before);
      const { hasReset } = heartbeat('n2', term);
      assert(server.role === 'follower', `n2 has won term ${term}, but n1 is still a ${server.role}.`);
      assert(
        server.leader === 'n2',
        `n1 would send Ana to ${server.leader ?? 'any server'}, although it has just heard from the leader, n2.`,
      );
      assertRequirement(4, hasReset, 'n1 left its timer running, so it will depose a leader that works.');
      assert(
        term > 3 || server.votedFor === before.votedFor,
        `n1 took back its vote for ${before.votedFor}, so it can vote twice in term 3.`,
      );
    }
  },
);

it(
  'ignores a deposed leader',
  {
    meta: {
      requirement: 3,
      hint: '`observeTerm` handles a newer term. What about an older one? Return before you change anything.',
    },
  },
  () => {
    for (const before of [follower, candidate, leader]) {
      const { server, heartbeat } = createServer(before);
      const { hasReset } = heartbeat('n2', 2);
      assert(
        server.role === before.role && server.leader === (before.leader ?? null),
        'n2’s term is over, but its heartbeat changed n1’s role or leader. Ana can be sent to a server that can’t commit her payment.',
      );
      assertRequirement(
        4,
        !hasReset,
        'n2’s term is over, but its heartbeats keep n1 from starting an election.',
      );
    }
  },
);

it(
  'keeps every rule in short sequences of timeouts and messages',
  {
    meta: {
      hint: 'Follow the list with your code. Is the last event a timeout, or a message from an older, the same or a newer term? Which fields can it change, and does it reset the timer?',
    },
  },
  () => {
    const members = ['n1', 'n2', 'n3', 'n4', 'n5'];
    // Each message is from the term before n1's, the same one or the next. Only n4's log is outdated.
    const messages = [-1, 0, 1].flatMap((ahead) => [
      ...['n2', 'n3'].map((from) => ({ kind: 'heartbeat', from, ahead })),
      ...['n2', 'n3', 'n4'].map((from) => ({ kind: 'request', from, ahead })),
    ]);
    const events = [{ kind: 'timeout', from: 'n1', ahead: 1 }, ...messages];
    const describeState = ({ role, currentTerm, votedFor, leader }: Server) =>
      `a ${role} in term ${currentTerm} that has voted for ${votedFor ?? 'nobody'}${role === 'leader' ? '' : ` and follows ${leader ?? 'nobody'}`}`;

    for (const steps of shortSequences(events, { maxLength: 3, maxPerLength: 40 }))
      for (const start of [follower, candidate, leader, {}, { leader: 'n3' }]) {
        const { server, timeOut, heartbeat, requestVote } = createServer({
          ...start,
          members: [...members],
          peers: members.slice(1),
        });
        if (server.leader) recordStep(`n1 follows ${server.leader}`);
        const model = { ...server };
        const leaders = new Map([[3, start === leader ? 'n1' : server.leader]]);
        for (const { kind, from, ahead } of steps) {
          const term = model.currentTerm + ahead;
          // A term has only one leader, and a leader's timeout has its own test.
          if (kind === 'heartbeat' && (leaders.get(term) ?? from) !== from) continue;
          if (kind === 'timeout' && model.role === 'leader') continue;
          if (ahead > 0)
            Object.assign(model, { role: 'follower', currentTerm: term, votedFor: null, leader: null });
          if (kind === 'timeout') {
            Object.assign(model, { role: 'candidate', votedFor: 'n1' });
            const { sent, hasReset } = timeOut();
            assertRequirement(
              1,
              sent.length === 4,
              `n1 has 4 peers, but sent ${sent.length} requests for votes.`,
            );
            assertRequirement(1, hasReset, 'The election timer has stopped, so n1 will never try again.');
          } else if (kind === 'heartbeat') {
            leaders.set(term, from);
            const isCurrent = ahead >= 0;
            if (isCurrent) Object.assign(model, { role: 'follower', leader: from });
            assertRequirement(
              4,
              heartbeat(from, term).hasReset === isCurrent,
              isCurrent
                ? 'n1 left its timer running, so it will depose a leader that works.'
                : `Term ${term} is over, but a heartbeat from it postponed n1’s election.`,
            );
            // An unused vote can go to the term's leader.
            if (isCurrent && server.votedFor === from) model.votedFor ??= from;
          } else {
            const { result, hasReset } = requestVote(from, term, from === 'n4' ? 1 : 2);
            const deservesVote = ahead >= 0 && from !== 'n4' && (model.votedFor ?? from) === from;
            // Once the term has a leader, a rejection does no harm.
            const isGranted = deservesVote && (model.leader === null || result.voteGranted);
            assert(
              result.voteGranted === isGranted && result.term === model.currentTerm,
              `${from} should get ${isGranted ? 'n1’s vote' : 'a rejection'} in term ${model.currentTerm}, but got ${result.voteGranted ? 'n1’s vote' : 'a rejection'} in term ${result.term}. Return the reply of \`handleRequestVote\`.`,
            );
            // A repeated vote has already reset the timer once.
            assertRequirement(
              4,
              hasReset === isGranted || (isGranted && model.votedFor === from),
              isGranted
                ? `n1 voted for ${from} but left its timer running, so it can start a rival election.`
                : `n1 rejected ${from}, but postponed its own election.`,
            );
            if (isGranted) model.votedFor = from;
          }
          const [actual, expected] = [describeState(server), describeState(model)];
          assertRequirement(
            ahead > 0 && kind !== 'heartbeat' ? 2 : 3,
            actual === expected,
            `n1 should now be ${expected}. It’s ${actual}.`,
          );
        }
      }
  },
);

/** Runs the cluster test case whose title is the test's name. */
async function checkCluster(context: TestContext): Promise<void> {
  const { failure, inconclusive } = await runClusterCase(withLaterStages(stage1), context.task.name, {
    seeds: seeds(5),
    rerunHint: (seed) => rerunSeedHint('raft/server-elections', seed),
    nextTurn: () => new Promise((resolve) => setTimeout(resolve)),
  });
  if (failure) failRun(failure);
  context.skip(inconclusive !== undefined, inconclusive);
}

describe('a cluster', () => {
  dependentTest(
    'elects another leader when the first is cut off, and none without a majority',
    {
      meta: {
        hint: 'A leader that was isolated continues to lead until it sees the newer term. A majority is more than half of all members, not of those that respond.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'elects a leader whichever minority is cut off',
    {
      meta: {
        hint: 'Four of seven can still reach each other. The others come back with high terms, and every server that sees a higher term becomes a follower in it.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'survives partitioned leaders and reordered messages',
    {
      meta: {
        hint: 'A message can come from a term that is long over. Does each of your functions expect that?',
      },
    },
    checkCluster,
  );
});
