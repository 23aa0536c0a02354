import {
  createFakeIo,
  createStageServer,
  logWithTerms,
  runClusterCase,
  withLaterStages,
} from '#course/harness';
import type { AppendEntriesReply, Entry, Io, Server } from '#course/raft-server';
import {
  assertRequirement,
  dependentTest,
  failRun,
  recordStep,
  rerunSeedHint,
  seeds,
  shortSequences,
} from '#suite';
import { assert, describe, it, type TestContext } from 'vitest';
import {
  onAppendEntriesReply,
  onElected,
  onHeartbeatTimeout,
  stage2,
} from '#exercise/raft/server-replication';

const isSame = (one: Entry, other?: Entry) => one.term === other?.term && one.command === other.command;

/** n1, which has just won term 3 with three entries, of which the first is committed. */
function createLeader(change: Partial<Server> = {}) {
  const log = logWithTerms(1, 2, 2);
  const server = createStageServer({
    role: 'leader',
    log: [...log],
    commitIndex: 1,
    lastApplied: 1,
    ...change,
  });
  function handle(event: string, handler: (io: Io) => void) {
    recordStep(event);
    const { io, calls } = createFakeIo(recordStep);
    handler(io);
    const changed = log.findIndex((entry, at) => !isSame(entry, server.log[at]));
    assert(
      changed === -1,
      `n1 deleted or replaced entry ${changed + 1} of its own log. A leader only appends, because its log can have confirmed payments.`,
    );
    const added = server.log.slice(3).map(({ term }) => term);
    assert(
      added.length <= 1 && added.every((term) => term === 3),
      `n1 appended entries with the terms [${added.join(', ')}], although no client sent a request. It can append one no-op, in its own term 3.`,
    );
    for (const { to, prevLogIndex, prevLogTerm, entries } of calls.appendEntries) {
      assert(
        prevLogIndex <= server.log.length &&
          prevLogTerm === (server.log[prevLogIndex - 1]?.term ?? 0) &&
          entries.every((entry, at) => isSame(entry, server.log[prevLogIndex + at])),
        `The request to ${to} doesn’t match n1’s log from index ${prevLogIndex} on. Let nextAppendEntries build it.`,
      );
      assert(
        entries.length > 0 || prevLogIndex >= 3,
        `The request to ${to} has none of the entries after index ${prevLogIndex}, so ${to} can’t catch up. Let nextAppendEntries build it.`,
      );
    }
    return {
      sent: calls.appendEntries,
      hasReset: calls.timers.has('heartbeat'),
      to: (follower: string) => calls.appendEntries.filter(({ to }) => to === follower),
    };
  }
  const receive = (event: string, from: string, reply: AppendEntriesReply) =>
    handle(event, (io) => onAppendEntriesReply(server, io, from, reply));
  return {
    server,
    elect: () => handle('n1 is elected in term 3, with 3 entries', (io) => onElected(server, io)),
    timeOut: () => handle('The heartbeat timer fires', (io) => onHeartbeatTimeout(server, io)),
    become(role: Server['role'], currentTerm: number) {
      recordStep(`n1 becomes a ${role} in term ${currentTerm}`);
      Object.assign(server, { role, currentTerm });
    },
    acknowledge: (from: string, matchIndex: number, term = 3) =>
      receive(`${from} acknowledges entry ${matchIndex} in term ${term}`, from, {
        term,
        success: true,
        matchIndex,
      }),
    /** The follower has only entry 1. */
    reject: (from: string, term = 3) =>
      receive(`${from} rejects a request in term ${term}: its log ends at entry 1`, from, {
        term,
        success: false,
        conflictTerm: null,
        conflictIndex: 2,
      }),
  };
}

function checkRound(
  { to, sent, hasReset }: ReturnType<ReturnType<typeof createLeader>['elect']>,
  requirement?: number,
): void {
  for (const follower of ['n2', 'n3'])
    assertRequirement(
      requirement,
      to(follower).length > 0,
      `${follower} received nothing from the leader, so its election timer keeps running.`,
    );
  assertRequirement(requirement, sent.length === 2, `n1 has 2 followers, but sent ${sent.length} requests.`);
  assertRequirement(
    2,
    hasReset,
    'The heartbeat timer isn’t running, so n1 will fall silent and its followers will depose it.',
  );
}

it(
  'contacts every follower when it’s elected, and starts its heartbeats',
  {
    meta: {
      requirement: 1,
      hint: [
        '`replicate` sends to the followers in `server.progress`. Who puts them there, and what triggers the next heartbeat?',
        'For each of `server.peers`, call `server.progress.set(peer, initialProgress(server))`. Then call `replicate` and `io.resetHeartbeatTimer()`.',
      ],
    },
  },
  () => checkRound(createLeader().elect()),
);

it(
  'forgets what it knew in an earlier term',
  {
    meta: {
      requirement: 1,
      hint: 'Another leader can have overwritten n2’s entries since n1 last led. Replace every follower’s progress.',
    },
  },
  () => {
    recordStep('n1 led term 2, when n2 had acknowledged entry 3');
    const { server, elect } = createLeader({ progress: new Map([['n2', { nextIndex: 4, matchIndex: 3 }]]) });
    checkRound(elect());
    const matchIndex = server.progress.get('n2')?.matchIndex;
    assert(
      matchIndex === 0,
      `n2’s matchIndex is ${matchIndex}, but it has acknowledged nothing in this term. n1 could confirm a payment that only n1 has.`,
    );
  },
);

it(
  'contacts every follower at each heartbeat',
  {
    meta: {
      requirement: 2,
      hint: 'What makes the timer fire a second time? Call `replicate`, and reset the timer.',
    },
  },
  () => {
    const { server, elect, timeOut, acknowledge } = createLeader();
    elect();
    checkRound(timeOut());
    checkRound(timeOut());
    acknowledge('n2', server.log.length);
    checkRound(timeOut());
  },
);

it(
  'retries immediately after a rejection',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which follower needs other entries, and which function finds out where they begin?',
        'Pass `server.progress.get(from)` to `handleAppendEntriesReply`. If `reply.success` is false, send that follower `nextAppendEntries`.',
      ],
    },
  },
  () => {
    const { elect, reject, timeOut } = createLeader();
    elect();
    const { to, hasReset } = reject('n3');
    assert(
      to('n3').length > 0,
      'n3 has to wait for the next heartbeat to get Ana’s payments, and again after each rejection.',
    );
    assert(
      to('n3').some(({ prevLogIndex }) => prevLogIndex <= 1),
      `n3’s log ends at entry 1, but n1 continued after entry ${to('n3')[0]?.prevLogIndex}, so n3 will reject that too.`,
    );
    assert(to('n2').length === 0, 'n3’s rejection caused a request to n2, which hadn’t rejected anything.');
    assertRequirement(
      2,
      !hasReset,
      'n3’s rejection postponed the next heartbeat. While n3 keeps rejecting, n2 might not get one.',
    );
    const [next] = timeOut().to('n2');
    assert(
      next !== undefined && next.prevLogIndex >= 3,
      'n3’s rejection changed what n1 sends to n2. Each follower needs a progress object of its own.',
    );
  },
);

it(
  'records an acknowledgment, and sends nothing more',
  {
    meta: {
      requirement: 3,
      hint: 'Every request gets a reply. What happens if every reply causes a request? After a success, only update the progress.',
    },
  },
  () => {
    const { server, elect, acknowledge, timeOut } = createLeader();
    elect();
    const matchIndexOf = (follower: string) => server.progress.get(follower)?.matchIndex;
    const last = server.log.length;
    const { sent, hasReset } = acknowledge('n2', last);
    assert(
      matchIndexOf('n2') === last,
      `n2 has acknowledged entry ${last}, but its matchIndex is ${matchIndexOf('n2')}, so Ana’s payment can’t be committed.`,
    );
    assert(
      matchIndexOf('n3') === 0,
      'n2’s acknowledgment also counts for n3, which might not have those entries.',
    );
    // This reply commits a no-op, which the leader can announce once.
    assert(
      sent.every(({ leaderCommit }) => leaderCommit > 3) && acknowledge('n2', last).sent.length === 0,
      'n2 is up to date, but its reply caused another request. That one gets a reply too, and so on forever.',
    );
    assertRequirement(
      2,
      !hasReset,
      'n2’s reply postponed the next heartbeat. While n2 keeps replying, n3 might not get one.',
    );
    acknowledge('n2', 1);
    timeOut();
    assert(
      matchIndexOf('n2') === last,
      `n1 forgot that n2 has entry ${last}: its matchIndex went back to ${matchIndexOf('n2')}.`,
    );
  },
);

it(
  'does nothing for a timer or a reply from an earlier term',
  {
    meta: {
      requirement: 4,
      hint: 'A deposed leader still has its `progress`, and its timer fires once more. Check that `server.role` is `leader` in both handlers, and check the reply’s term too.',
    },
  },
  () => {
    const { server, elect, become, timeOut, reject, acknowledge } = createLeader();
    elect();
    acknowledge('n2', 3, 2);
    assert(
      server.progress.get('n2')?.matchIndex === 0,
      'n1 counted an acknowledgment from term 2. n2 can have replaced those entries since.',
    );
    assert(
      reject('n2', 2).sent.length === 0,
      'n1 retried after a rejection from term 2, which says nothing about n2’s log now.',
    );
    for (const [role, term] of [
      ['follower', 4],
      ['candidate', 5],
    ] as const) {
      become(role, term);
      const impostor = `n1 sent AppendEntries in term ${term}, which it doesn’t lead. It can overwrite the real leader’s entries.`;
      assert(timeOut().sent.length === 0, impostor);
      assert(reject('n3', term).sent.length === 0, impostor);
    }
  },
);

it(
  'keeps every rule in short sequences of heartbeats and replies after a second election',
  {
    meta: {
      hint: 'Follow the list with your code. An election replaces all progress, and a heartbeat goes to every follower. A reply concerns only its sender, and only while n1 leads the reply’s term.',
    },
  },
  () => {
    const replies = ['n2', 'n3'].flatMap((from) =>
      ['rejection', 'partial', 'complete', 'stale'].map((kind) => ({ kind, from })),
    );
    for (const steps of shortSequences([...replies, 'heartbeat', 'deposed'] as const, {
      maxLength: 3,
      maxPerLength: 200,
    })) {
      recordStep('n1 led term 2, when both followers had nextIndex 2');
      const { server, elect, timeOut, become, acknowledge, reject } = createLeader();
      server.progress.set('n2', { nextIndex: 2, matchIndex: 1 }).set('n3', { nextIndex: 2, matchIndex: 0 });
      for (const { to, prevLogIndex } of elect().sent)
        assertRequirement(
          1,
          prevLogIndex >= 3,
          `n1 resends ${to} the payments after entry ${prevLogIndex}, although ${to} might have them by now. Fresh progress starts at the end of the log.`,
        );
      /** The highest acknowledged entry of each follower that has replied in term 3. */
      const matches = new Map<string, number>();
      let isDeposed = false;
      const outdated = 'n1 sent AppendEntries because of a timer or a reply from a term that is over.';
      for (const step of steps) {
        if (step === 'deposed') {
          if (!isDeposed) become('follower', 4);
          isDeposed = true;
        } else if (step === 'heartbeat') {
          if (isDeposed) assertRequirement(4, timeOut().sent.length === 0, outdated);
          else checkRound(timeOut(), 2);
        } else {
          const { kind, from } = step;
          const isFirst = !matches.has(from);
          // A batch can end at entry 2 only after n1 has backed up.
          if (kind === 'partial' && isFirst) continue;
          const index = kind === 'rejection' ? 0 : kind === 'complete' ? server.log.length : 2;
          const { sent, hasReset } =
            kind === 'rejection' ? reject(from) : acknowledge(from, index, kind === 'stale' ? 2 : 3);
          if (isDeposed || kind === 'stale') {
            assertRequirement(4, sent.length === 0, outdated);
            continue;
          }
          const match = Math.max(matches.get(from) ?? 0, index);
          matches.set(from, match);
          const actual = server.progress.get(from)?.matchIndex;
          assertRequirement(
            3,
            actual === match,
            `${from} has acknowledged ${match} entries in this term, but its matchIndex is ${actual}.`,
          );
          // The leader can announce a committed no-op. A repeated rejection can be late, so it needs no retry.
          for (const { to } of sent.filter(({ leaderCommit }) => leaderCommit <= 3)) {
            assertRequirement(
              3,
              to === from,
              `${from}’s reply caused a request to ${to}. Each request gets a reply too, so they can flood the network.`,
            );
            assertRequirement(
              3,
              kind !== 'complete',
              `${from} is up to date, but its reply caused another request.`,
            );
          }
          if (kind === 'rejection' && isFirst)
            assertRequirement(
              3,
              sent.length > 0,
              `${from} has to wait for the next heartbeat to get Ana’s payments.`,
            );
          assertRequirement(2, !hasReset, `${from}’s reply postponed the other follower’s next heartbeat.`);
        }
      }
    }
  },
);

/** Runs the cluster test case whose title is the test's name. */
async function checkCluster(context: TestContext, seedCount = 5): Promise<void> {
  const { failure, inconclusive } = await runClusterCase(withLaterStages(stage2), context.task.name, {
    seeds: seeds(seedCount),
    rerunHint: (seed) => rerunSeedHint('raft/server-replication', seed),
    nextTurn: () => new Promise((resolve) => setTimeout(resolve)),
  });
  if (failure) failRun(failure);
  context.skip(inconclusive !== undefined, inconclusive);
}

describe('a cluster', () => {
  dependentTest(
    'elects a leader, and keeps it while nothing fails',
    {
      meta: {
        hint: 'Does every heartbeat make the followers reset their election timers? Does the leader reset its heartbeat timer each time?',
      },
    },
    checkCluster,
  );

  dependentTest(
    'sends few messages while idle',
    {
      meta: {
        hint: 'When does your leader send? It should send when its heartbeat timer fires, after a request, and after a rejection. It need not send after a success.',
      },
    },
    checkCluster,
  );

  // With all of stage 5's seeds, so that a leader that sends too much fails here, where it can be fixed.
  it(
    'commits concurrent requests with few messages',
    {
      meta: {
        hint: 'How many requests can one reply cause? At most one, to the follower that replied. After a success, send the next batch only if that reply raised `matchIndex`.',
      },
    },
    (context) => checkCluster(context, 20),
  );

  dependentTest(
    'catches up a follower that was disconnected',
    {
      meta: {
        hint: 'Each heartbeat carries the entries from nextIndex on. A rejection lowers nextIndex until the logs agree.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'backs up over long conflicting logs one term at a time',
    {
      meta: {
        hint: 'Use the conflict that the follower reports: one message for each term in which the logs differ, not for each entry.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'reaches agreement when one message in ten is lost',
    {
      meta: {
        hint: 'A lost message has to be sent again. The heartbeat does this if it carries the entries from nextIndex on.',
      },
    },
    checkCluster,
  );
});
