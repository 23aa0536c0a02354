import { createFakeIo, createStageServer, logWithTerms, runClusterCase } from '#course/harness';
import { serialize, type Server } from '#course/raft-server';
import { parseScenario, runScenario } from '#course/sim';
import {
  assertRequirement,
  clearHistory,
  dependentTest,
  failRun,
  longHistory,
  recordStep,
  rerunSeedHint,
  seeds,
  shortSequences,
} from '#suite';
import { assert, describe, it, type TestContext } from 'vitest';
import { applyCommitted, createRaftNode, onClientRequest, raftNode } from '#exercise/raft/raft-node';

/** n1, which leads term 3. Both followers have its whole log. */
function createLeader(change: Partial<Server> = {}): Server {
  const server = createStageServer({ role: 'leader', ...change });
  const { length } = server.log;
  for (const peer of server.peers) server.progress.set(peer, { nextIndex: length + 1, matchIndex: length });
  return server;
}

function send(server: Server, command: string, seq = 1, clientId = 'Ben') {
  recordStep(`${clientId} sends “${command}” to n1, a ${server.role}`);
  const { io, calls } = createFakeIo(recordStep);
  onClientRequest(server, io, { clientId, seq, command });
  return calls;
}

function commit(server: Server, commitIndex: number) {
  server.commitIndex = commitIndex;
  recordStep(
    `n1, a ${server.role}, has applied ${server.lastApplied} of its ${server.log.length} entries, and commitIndex is now ${commitIndex}`,
  );
  const { io, calls } = createFakeIo(recordStep);
  applyCommitted(server, io);
  return calls;
}

const list = (texts: readonly string[]) =>
  texts.length === 0 ? 'nothing' : texts.map((text) => `“${text}”`).join(', ');

it(
  'appends a request and replicates it, but doesn’t respond yet',
  {
    meta: {
      requirement: 1,
      hint: [
        'What does a follower need in order to execute the request later, and to know whose it is?',
        'Push `{ term: server.currentTerm, command: serialize(request) }` onto the log, and then call `replicate(server, io)`.',
      ],
    },
  },
  () => {
    const server = createLeader({ log: logWithTerms(2), commitIndex: 1, lastApplied: 1 });
    const { appendEntries, responses, executed } = send(server, 'add x 5');
    assertRequirement(
      responses.length > 0 ? 4 : 3,
      responses.length + executed.length === 0 && server.commitIndex === 1,
      'Ben’s request was executed, answered or committed while only n1 has it. If n1 crashes now, it’s gone.',
    );
    assert(
      server.log.length === 2,
      `n1 had 1 entry, and has ${server.log.length} after one request from Ben.`,
    );
    assert(
      server.log[1]?.command === serialize({ clientId: 'Ben', seq: 1, command: 'add x 5' }),
      `The new entry’s command is “${server.log[1]?.command}”, from which no server can rebuild Ben’s request. Use serialize(request).`,
    );
    assert(
      server.log[1].term === 3,
      `Ben’s entry has term ${server.log[1].term}, but the leader of term 3 can commit it by counting only if it has term 3.`,
    );
    for (const peer of server.peers)
      assert(
        appendEntries.some(
          ({ to, prevLogIndex, entries }) =>
            to === peer && prevLogIndex < 2 && prevLogIndex + entries.length === 2,
        ),
        `${peer} wasn’t sent the new entry, so Ben has to wait for the next heartbeat.`,
      );
  },
);

it(
  'appends a retry like any other request',
  {
    meta: {
      requirement: 1,
      hint: 'When does the leader respond, and will that happen again for the old entry? Append the retry too. The client’s session keeps it from taking effect twice.',
    },
  },
  () => {
    const command = serialize({ clientId: 'Ben', seq: 1, command: 'add x 5' });
    const server = createLeader({ log: [{ term: 3, command }], commitIndex: 1, lastApplied: 1 });
    recordStep('Entry 1 is Ben’s request. n1 has executed it, but the response was lost');
    const { responses } = send(server, 'add x 5');
    assert(
      server.log[1]?.command === command,
      responses.length === 0
        ? 'n1 didn’t append Ben’s retry. It responds only when it applies an entry, so Ben will never get his result.'
        : 'n1 responded to Ben’s retry without appending it. Every request has to go through the log.',
    );
  },
);

it(
  'redirects a client if it isn’t the leader',
  {
    meta: {
      requirement: 2,
      hint: 'Which roles can’t append, and who do they think leads? Call `io.redirect(request, server.leader)`, and do nothing else.',
    },
  },
  () => {
    for (const [role, leader] of [
      ['follower', 'n3'],
      ['follower', null],
      ['candidate', null],
    ] as const) {
      clearHistory();
      const server = createStageServer({ role, leader, votedFor: role === 'follower' ? 'n2' : 'n1' });
      const { responses, timers, appendEntries } = send(server, 'add x 5');
      assert(
        server.log.length + appendEntries.length === 0,
        `n1 is a ${role}, but it appended or replicated Ben’s request. The leader can put another entry at the same index and term.`,
      );
      const [told, expected] = [
        list(responses.map(({ text }) => text)),
        `“try ${leader ?? 'another server'}”`,
      ];
      assert(
        told === expected,
        `Ben was told ${told} instead of ${expected}, so he won’t find the leader quickly.`,
      );
      assert(
        !timers.has('election'),
        'Ben’s request reset the election timer. While he keeps retrying, a crashed leader is never replaced.',
      );
    }
  },
);

it(
  'executes each committed entry once, in order',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which entries are committed but not yet applied, and how will the next call know?',
        'Take `server.log.slice(server.lastApplied, server.commitIndex)`, call `io.execute(deserialize(entry.command))` for each, and update `lastApplied`.',
      ],
    },
  },
  () => {
    for (const server of [createLeader(), createStageServer()]) {
      clearHistory();
      server.log = logWithTerms(2, 3, 3, 3);
      for (const [commitIndex, expected] of [
        [2, ['add x 1', 'add x 2']],
        [3, ['add x 3']],
      ] as const) {
        const { executed } = commit(server, commitIndex);
        assert(
          list(executed) === list(expected),
          `n1, a ${server.role}, executed ${list(executed)}, but the newly committed entries are ${list(expected)}. Its balances now differ from the other servers’.`,
        );
        assert(
          server.lastApplied === commitIndex,
          `n1 has executed the entries up to ${commitIndex}, but lastApplied is ${server.lastApplied}, so it will ${server.lastApplied < commitIndex ? 'execute one again' : 'skip one'}.`,
        );
      }
    }
  },
);

it(
  'responds with each result, but only as the leader',
  {
    meta: {
      requirement: 4,
      hint: 'Every server has the result. Which one is the client waiting for? If `server.role` is `leader`, call `io.respond(request, result)` for every entry. Any other server sends nothing.',
    },
  },
  () => {
    const [first, second] = logWithTerms(3, 3);
    recordStep('Entry 3 is Ana’s retry of entry 2');
    const log = [first!, second!, second!];
    const { responses } = commit(createLeader({ log: [...log] }), 3);
    // The task sets no order for the responses.
    const told = list(responses.map(({ clientId, seq, text }) => `${clientId} ${seq}: ${text}`).sort());
    const expected = list([1, 2, 2].map((seq) => `Ana ${seq}: result of add x ${seq}`));
    assert(
      told === expected,
      `Ana needs a result for each committed request, including her retry. n1 sent ${told} instead of ${expected}.`,
    );
    clearHistory();
    // A deposed leader still has its progress.
    const asFollower = commit(createLeader({ log, role: 'follower' }), 3);
    assert(
      asFollower.appendEntries.length === 0,
      'n1 is a follower, but it sent AppendEntries. It can overwrite the real leader’s entries.',
    );
    assert(
      asFollower.responses.length === 0,
      'n1 is a follower, but it responded. Ana would get a response from every server, and again after every restart.',
    );
  },
);

it(
  'replicates any state machine',
  { meta: { hint: 'Have you changed `createRaftNode`? It must pass its machine to `assembleServer`.' } },
  () => {
    const program = createRaftNode({
      initial: 'Ana',
      apply: (state, name) => ({ state, output: `${state} and ${name}` }),
    });
    const system = { nodes: ['n1'], program: () => program };
    const { trace, failure } = runScenario(
      system,
      parseScenario('at 400ms client c1 sends "Ben" to n1\nuntil 500ms', system),
    );
    assert(!failure, failure?.message ?? '');
    assert(
      trace.events.some(
        (event) => event.kind === 'return' && JSON.stringify(event.reply).includes('Ana and Ben'),
      ),
      'A cluster of one server never returned the result of its own state machine, so the capstone’s bank can’t run on it.',
    );
  },
);

it(
  'keeps a long log',
  {
    meta: {
      requirement: 1,
      hint: 'Does your code drop entries or requests? Without snapshots, the log only grows.',
    },
  },
  () => {
    const log = logWithTerms(...Array.from({ length: longHistory }, () => 3));
    const server = createLeader({ log, commitIndex: longHistory, lastApplied: longHistory });
    send(server, 'add x 0');
    assert(
      server.log.length === longHistory + 1,
      `n1 had ${longHistory} entries, and has ${server.log.length} after one request from Ben.`,
    );
  },
);

/** Runs the cluster test case whose title is the test's name. */
async function checkCluster(context: TestContext): Promise<void> {
  const { failure, inconclusive } = await runClusterCase(raftNode, context.task.name, {
    seeds: seeds(20),
    rerunHint: (seed) => rerunSeedHint('raft/raft-node', seed),
    nextTurn: () => new Promise((resolve) => setTimeout(resolve)),
    linksToLab: true,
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
    'sends few messages while idle',
    {
      meta: {
        hint: 'When does your leader send? It should send when its heartbeat timer fires, after a request, and after a rejection. It need not send after a success.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'commits sequential requests without resending entries needlessly',
    { meta: { hint: 'Send from nextIndex on, and raise nextIndex after a success.' } },
    checkCluster,
  );

  dependentTest(
    'stays available without one follower, but not without both',
    { meta: { hint: 'Two of three are a majority, one is not. Count the leader once.' } },
    checkCluster,
  );

  dependentTest(
    'stays available without its leader, but not without two servers',
    {
      meta: {
        hint: 'The leader that was isolated may hold entries that no other server has. It must not commit them, or respond to their clients.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'catches up a follower that was disconnected',
    {
      meta: {
        hint: 'Compare the servers’ final states. If a log is behind, check what the leader sends after a rejection. If the logs agree but `commitIndex` is behind, the leader needs an entry from its own term: does it append every retry?',
      },
    },
    checkCluster,
  );

  dependentTest(
    'converges on one log after a minority couldn’t commit its entries',
    {
      meta: {
        hint: 'The entries of the minority’s leader are still in its log. The next leader either replaces them, or has them too and commits them.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'commits concurrent requests with few messages',
    {
      meta: {
        hint: 'Call `replicate` once for a request, and at most once when `commitIndex` advances.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'of four elects no leader and commits nothing while it is partitioned in half',
    {
      meta: {
        hint: 'Two of four aren’t a majority, either for a vote or for a commit. Count all members, and require more than half.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'of six elects no leader and commits nothing while it is partitioned in half',
    {
      meta: {
        hint: 'Three of six aren’t a majority, either for a vote or for a commit. Count all members, and require more than half.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'never serves a stale read',
    {
      meta: {
        hint: 'A leader that is cut off doesn’t know that it was deposed. Does a read go through the log, like every other request?',
      },
    },
    checkCluster,
  );

  dependentTest(
    'discards a partitioned leader’s uncommitted entries, and keeps what was committed meanwhile',
    {
      meta: {
        hint: 'The follower replaces its entries from the first one that conflicts. The leader never changes an entry of its own log.',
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
    'recovers after any one server crashes, and after all of them crash',
    {
      meta: {
        hint: 'After a crash only the disk is left. commitIndex and the machine are reset, and the server applies its committed entries again.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'keeps committed entries while the majority changes',
    {
      meta: {
        hint: 'Any two majorities share a server. That server must have the entry on its disk, and must not vote for a candidate that lacks it.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'keeps a committed entry that one server never received',
    {
      meta: {
        hint: 'The log of the server that was disconnected is older. It must not get the vote of a server that has the entry.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'loses nothing if the power fails at any point of a step',
    {
      meta: {
        hint: 'Every message and every response relies on term, vote and log. Are they on the disk before it is sent?',
      },
    },
    checkCluster,
  );

  dependentTest(
    'does not commit an entry from an older term by counting replicas',
    {
      meta: {
        hint: 'Open the run in the lab. Which server can still win, although it lacks the entry? Count only entries of the leader’s own term.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'survives leaders that crash during replication',
    {
      meta: {
        hint: 'Open the run in the lab, and step back from the end to the moment at which two servers first disagree.',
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

  dependentTest(
    'survives partitioned leaders and reordered messages',
    {
      meta: {
        hint: 'A message may come from a term that is long over, or hold fewer entries than the follower has by now. Every function that handles a message has to expect this.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'survives repeated server failures',
    {
      meta: {
        hint: 'Open the run in the lab, and step back from the end to the moment at which two servers first disagree.',
      },
    },
    checkCluster,
  );

  dependentTest(
    'survives repeated server failures while the network drops, duplicates and reorders messages',
    { meta: { hint: 'A duplicated reply counts once. A duplicated request takes effect once.' } },
    checkCluster,
  );
});

it(
  'treats retries and reads like other requests, in short sequences of requests and commits',
  {
    meta: {
      hint: 'Does your code look at what a request says, or at what else is in the log? Treat all requests alike: only `server.role` decides whether to append or redirect, and whether to respond.',
    },
  },
  () => {
    // Sending one of these again is a retry.
    const requests = [
      { clientId: 'Ben', seq: 1, command: 'add x 5' },
      { clientId: 'Cleo', seq: 1, command: 'add x 5' },
      { clientId: 'Ana', seq: 1, command: 'get x' },
    ];
    for (const steps of shortSequences([...requests, 'commit', 'deposed'] as const, {
      maxLength: 3,
      maxPerLength: 125,
    })) {
      const server = createLeader();
      const pending: typeof requests = [];
      let isLeader = true;
      for (const step of [...steps, 'commit'] as const) {
        const { length } = server.log;
        Object.assign(server, { lastLogIndex: length, lastLogTerm: server.log.at(-1)?.term ?? 0 });
        if (step === 'deposed') {
          recordStep('n1 follows n3 in term 4');
          Object.assign(server, { role: 'follower', leader: 'n3', currentTerm: 4 });
          isLeader = false;
        } else if (step !== 'commit') {
          const { clientId, seq, command } = step;
          const { appendEntries, responses, executed } = send(server, command, seq, clientId);
          const told = list(responses.map(({ text }) => text));
          assertRequirement(
            3,
            executed.length === 0,
            `n1 executed ${list(executed)} when ${clientId}’s request arrived, although no new entry was committed.`,
          );
          if (isLeader) {
            pending.push(step);
            assertRequirement(
              1,
              server.log.length === length + 1 && server.log[length]?.command === serialize(step),
              `n1’s log should now end with ${clientId}’s latest request, as entry ${length + 1}, but doesn’t. Every request gets its own entry, even a retry or a read.`,
            );
            for (const peer of server.peers)
              assertRequirement(
                1,
                appendEntries.some(({ to }) => to === peer),
                `${peer} was sent nothing, so ${clientId}’s request has to wait.`,
              );
          } else
            assertRequirement(
              2,
              told === '“try n3”' && server.log.length === length && appendEntries.length === 0,
              `n1 no longer leads, so it must redirect ${clientId} to n3, and do nothing else.`,
            );
        } else if (pending.length > 0) {
          for (const peer of server.peers)
            server.progress.set(peer, { nextIndex: length + 1, matchIndex: length });
          const committed = pending.splice(0);
          const { executed, responses } = commit(server, length);
          const commands = list(committed.map(({ command }) => command));
          assertRequirement(
            3,
            list(executed) === commands,
            `n1 executed ${list(executed)}, but the newly committed entries are ${commands}.`,
          );
          // The order of responses to different clients doesn't matter.
          const told = list(responses.map(({ clientId, text }) => `${clientId}: ${text}`).sort());
          const results = committed.map(({ clientId, command }) => `${clientId}: result of ${command}`);
          const expected = list(isLeader ? results.sort() : []);
          assertRequirement(
            4,
            told === expected,
            `n1, a ${server.role}, should send its clients ${expected}, but sent ${told}.`,
          );
        }
      }
    }
  },
);
