import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  command,
  testLeaderWith,
  logWithTerms,
  testServerWith,
  requestVote,
  createStepper,
  successfulAppendReply,
} from './testing.ts';

/** Figure 2 of the paper (Ongaro and Ousterhout, extended version), paraphrased sentence by sentence. */
const { receive, fire, submit, program } = createStepper();

const vote = (voteGranted: boolean, term: number) =>
  ({ kind: 'RequestVoteReply', term, voteGranted }) as const;

describe('State', () => {
  it('has no term, no vote and no entry when a server starts for the first time (Figure 2, State)', () => {
    const { currentTerm, votedFor, log } = program.init('n1', ['n1', 'n2']);
    expect({ currentTerm, votedFor, log }).toEqual({ currentTerm: 0, votedFor: null, log: logWithTerms() });
  });

  it('has no committed or applied entry at that time (Figure 2, State)', () => {
    expect(program.init('n1', ['n1', 'n2'])).toMatchObject({ commitIndex: 0, lastApplied: 0 });
  });

  it('is written to the disk before the server replies, with its term, vote and entries (Figure 2, State)', () => {
    const voted = receive(testServerWith(), 'n2', requestVote(1, 0, 0)).effects;
    expect(voted.map(({ kind }) => kind)).toEqual(['persist', 'send', 'setTimer']);
    const followed = receive(
      testServerWith({ currentTerm: 1 }),
      'n2',
      appendEntries({ entries: [command(1, 1)] }),
    ).effects;
    expect(followed.map(({ kind }) => kind)).toEqual(['append', 'setTimer', 'send']);
  });

  it('never lowers the term (Figure 2, State)', () => {
    expect(
      receive(testServerWith({ currentTerm: 5 }), 'n2', appendEntries({ term: 3 })).server.currentTerm,
    ).toBe(5);
    expect(receive(testServerWith({ currentTerm: 5 }), 'n2', requestVote(3, 9, 3)).server.currentTerm).toBe(
      5,
    );
  });

  it('never lowers the commit index (Figure 2, State)', () => {
    const server = testServerWith({ log: logWithTerms(1, 1, 1), commitIndex: 3, lastApplied: 3 });
    expect(receive(server, 'n2', appendEntries({ leaderCommit: 1 })).server.commitIndex).toBe(3);
  });

  it('starts a leader with the guess that all have its log, and with no entry that any is known to have (Figure 2, State)', () => {
    const candidate = testServerWith({
      currentTerm: 3,
      log: logWithTerms(1, 2),
      role: { kind: 'candidate', votes: ['n1'] },
    });
    // Its no-op is entry 3, and has already been sent.
    const { role } = receive(candidate, 'n2', vote(true, 3)).server;
    expect(role).toMatchObject({ nextIndex: { n2: 4, n3: 4 }, matchIndex: { n2: 0, n3: 0 } });
  });
});

describe('AppendEntries', () => {
  it('tells a follower which server leads, so that it can send clients there (Figure 2, AppendEntries, arguments)', () => {
    const { server } = receive(testServerWith({ currentTerm: 1 }), 'n2', appendEntries());
    expect(submit(server, 'x').replies).toEqual([{ kind: 'not-leader', leader: 'n2' }]);
  });

  it('can carry more than one entry, or none (Figure 2, AppendEntries, arguments)', () => {
    const entries = [command(1, 1), command(1, 2)];
    expect(receive(testServerWith({ currentTerm: 1 }), 'n2', appendEntries({ entries })).server.log).toEqual(
      logWithTerms(1, 1),
    );
    expect(receive(testServerWith({ currentTerm: 1 }), 'n2', appendEntries()).server.log).toEqual(
      logWithTerms(),
    );
  });

  it('gets a reply with the term of the follower (Figure 2, AppendEntries, results)', () => {
    const { sent } = receive(testServerWith({ currentTerm: 4 }), 'n2', appendEntries({ term: 2 }));
    expect(sent).toMatchObject([['n2', { kind: 'AppendEntriesReply', term: 4 }]]);
  });

  it('is rejected if its term is old (Figure 2, AppendEntries, receiver 1, §5.1)', () => {
    const follower = testServerWith({ currentTerm: 2 });
    const { server, sent } = receive(follower, 'n2', appendEntries({ term: 1, entries: [command(1, 1)] }));
    expect(sent).toMatchObject([['n2', { success: false, term: 2 }]]);
    expect(server).toBe(follower);
  });

  it('is rejected if the follower has no entry before it, or a different one (Figure 2, AppendEntries, receiver 2, §5.3)', () => {
    const message = appendEntries({ term: 3, prevLogIndex: 2, prevLogTerm: 2, entries: [command(3, 3)] });
    for (const log of [logWithTerms(1), logWithTerms(1, 1)]) {
      const { server, sent } = receive(testServerWith({ log, currentTerm: 3 }), 'n2', message);
      expect(sent).toMatchObject([['n2', { success: false }]]);
      expect(server.log).toBe(log);
    }
  });

  it('deletes an entry that conflicts with a new one, and all after it (Figure 2, AppendEntries, receiver 3, §5.3)', () => {
    const message = appendEntries({ term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: [command(3, 2)] });
    expect(receive(testServerWith({ log: logWithTerms(1, 2, 2, 2) }), 'n2', message).server.log).toEqual(
      logWithTerms(1, 3),
    );
  });

  it('deletes nothing if nothing conflicts, no matter how old the message is (Figure 2, AppendEntries, receiver 3, §5.3)', () => {
    const message = appendEntries({ prevLogIndex: 1, prevLogTerm: 1, entries: [command(1, 2)] });
    expect(receive(testServerWith({ log: logWithTerms(1, 1, 1, 1) }), 'n2', message).server.log).toEqual(
      logWithTerms(1, 1, 1, 1),
    );
  });

  it('appends only the entries that the log lacks (Figure 2, AppendEntries, receiver 4)', () => {
    const message = appendEntries({ entries: [command(1, 1), command(1, 2), command(1, 3)] });
    const { server, effects } = receive(testServerWith({ log: logWithTerms(1, 1) }), 'n2', message);
    expect(server.log).toEqual(logWithTerms(1, 1, 1));
    expect(effects.filter(({ kind }) => kind === 'append')).toHaveLength(1);
  });

  it('commits entries up to the last one that it contains (Figure 2, AppendEntries, receiver 5)', () => {
    const bothEntries = appendEntries({ entries: [command(1, 1), command(1, 2)], leaderCommit: 1 });
    expect(receive(testServerWith({ currentTerm: 1 }), 'n2', bothEntries).server.commitIndex).toBe(1);
    // This leader never sent entry 2 of this follower. It may come from another leader, and may still be deleted.
    const firstEntry = appendEntries({ term: 2, entries: [command(1, 1)], leaderCommit: 2 });
    expect(receive(testServerWith({ log: logWithTerms(1, 1) }), 'n2', firstEntry).server.commitIndex).toBe(1);
  });
});

describe('RequestVote', () => {
  it('gets a reply with the term of the voter (Figure 2, RequestVote, results)', () => {
    const { sent } = receive(testServerWith({ currentTerm: 4 }), 'n2', requestVote(2, 0, 0));
    expect(sent).toEqual([['n2', vote(false, 4)]]);
  });

  it('is rejected if its term is old (Figure 2, RequestVote, receiver 1, §5.1)', () => {
    const voter = testServerWith({ currentTerm: 4, votedFor: null });
    const { server, sent } = receive(voter, 'n2', requestVote(3, 9, 3));
    expect(sent).toEqual([['n2', vote(false, 4)]]);
    expect(server).toBe(voter);
  });

  it('gets the only vote of a term, and gets it again if it is repeated (Figure 2, RequestVote, receiver 2, §5.2)', () => {
    const first = receive(testServerWith(), 'n2', requestVote(1, 0, 0));
    expect(first.sent).toEqual([['n2', vote(true, 1)]]);
    expect(receive(first.server, 'n3', requestVote(1, 0, 0)).sent).toEqual([['n3', vote(false, 1)]]);
    expect(receive(first.server, 'n2', requestVote(1, 0, 0)).sent).toEqual([['n2', vote(true, 1)]]);
    expect(receive(first.server, 'n3', requestVote(2, 0, 0)).sent).toEqual([['n3', vote(true, 2)]]);
  });

  it('requires a log at least as up to date as the voter’s: a later last term, or the same and at least the same length (Figure 2, RequestVote, receiver 2, §5.4)', () => {
    const voter = testServerWith({ log: logWithTerms(1, 2, 2), currentTerm: 2 });
    const grants = (index: number, term: number) => {
      const [, reply] = receive(voter, 'n2', requestVote(3, index, term)).sent[0]!;
      return reply.kind === 'RequestVoteReply' && reply.voteGranted;
    };
    expect([grants(2, 2), grants(9, 1), grants(3, 2), grants(4, 2), grants(1, 3)]).toEqual([
      false,
      false,
      true,
      true,
      true,
    ]);
  });
});

describe('Rules for all servers', () => {
  it('apply committed entries in order (Figure 2, Rules for Servers, all, §5.3)', () => {
    const { server, effects } = receive(testServerWith({ log: logWithTerms(1, 1, 1) }), 'n2', appendEntries({ prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 3 })); // oxfmt-ignore
    expect(server).toMatchObject({ lastApplied: 3, machine: ['c1', 'c2', 'c3'] });
    expect(effects.filter(({ kind }) => kind === 'apply')).toMatchObject([
      { position: 1 },
      { position: 2 },
      { position: 3 },
    ]);
  });

  it('apply them even if the message with the commit index contains no entries (Figure 2, Rules for Servers, all, §5.3)', () => {
    const heartbeat = (leaderCommit: number) =>
      appendEntries({ prevLogIndex: 1, prevLogTerm: 1, leaderCommit });
    const before = receive(testServerWith({ log: logWithTerms(1) }), 'n2', heartbeat(0), 1_000).server;
    expect(receive(before, 'n2', heartbeat(1), 1_000).server).toMatchObject({
      commitIndex: 1,
      machine: ['c1'],
    });
  });

  it('make a server a follower when any request or reply has a newer term (Figure 2, Rules for Servers, all, §5.1)', () => {
    const leader = testLeaderWith({ log: logWithTerms(1), currentTerm: 1 });
    for (const message of [
      appendEntries({ term: 7 }),
      requestVote(7, 0, 0),
      successfulAppendReply(7, 0),
      vote(false, 7),
    ]) {
      const { server } = receive(leader, 'n2', message);
      expect(server.currentTerm).toBe(7);
      expect(server.role.kind).toBe('follower');
    }
  });
});

describe('Rules for followers', () => {
  it('start an election when the election timeout passes without a leader’s message (Figure 2, Rules for Servers, followers, §5.2)', () => {
    const { server } = fire(testServerWith(), 'election');
    expect(server).toMatchObject({ currentTerm: 1, votedFor: 'n1', role: { kind: 'candidate' } });
  });

  it('restart the timer only when the leader’s message arrives or a vote is granted (Figure 2, Rules for Servers, followers, §5.2)', () => {
    const resetsTimer = (message: Parameters<typeof receive>[2], server = testServerWith({ currentTerm: 2, votedFor: 'n3' })) =>
      receive(server, 'n2', message).effects.some((effect) => effect.kind === 'setTimer' && effect.timer === 'election'); // oxfmt-ignore
    expect(resetsTimer(appendEntries({ term: 2 }))).toBe(true);
    expect(resetsTimer(requestVote(3, 0, 0))).toBe(true);
    expect(resetsTimer(appendEntries({ term: 1 }))).toBe(false);
    expect(resetsTimer(requestVote(2, 0, 0))).toBe(false);
    expect(resetsTimer(requestVote(3, 0, 0), testServerWith({ log: logWithTerms(1) }))).toBe(false);
  });
});

describe('Rules for candidates', () => {
  const candidate = testServerWith({
    currentTerm: 1,
    votedFor: 'n1',
    role: { kind: 'candidate', votes: ['n1'] },
  });

  it('start a term, vote for themselves, restart the timer and request all votes (Figure 2, Rules for Servers, candidates, §5.2)', () => {
    const { server, effects, sent } = fire(
      testServerWith({ log: logWithTerms(1), currentTerm: 1 }),
      'election',
    );
    expect(server).toMatchObject({ currentTerm: 2, votedFor: 'n1', role: { votes: ['n1'] } });
    expect(effects).toContainEqual({ kind: 'setTimer', timer: 'election', after: [150, 300] });
    expect(sent).toEqual([
      ['n2', requestVote(2, 1, 1)],
      ['n3', requestVote(2, 1, 1)],
    ]);
  });

  it('lead once a majority has voted for them, and not before (Figure 2, Rules for Servers, candidates, §5.2)', () => {
    const inClusterOfFive = { ...candidate, members: ['n1', 'n2', 'n3', 'n4', 'n5'] };
    const once = receive(inClusterOfFive, 'n2', vote(true, 1)).server;
    expect(once.role.kind).toBe('candidate');
    expect(receive(once, 'n2', vote(true, 1)).server.role.kind).toBe('candidate');
    expect(receive(once, 'n3', vote(false, 1)).server.role.kind).toBe('candidate');
    expect(receive(once, 'n3', vote(true, 1)).server.role.kind).toBe('leader');
  });

  it('ignore votes from an earlier term (Figure 2, Rules for Servers, candidates, §5.2)', () => {
    const again = fire(candidate, 'election').server;
    expect(receive(again, 'n2', vote(true, 1)).server).toBe(again);
  });

  it('become followers when a message from a leader of their term arrives (Figure 2, Rules for Servers, candidates, §5.2)', () => {
    expect(receive(candidate, 'n2', appendEntries()).server.role).toEqual({ kind: 'follower', leader: 'n2' });
    expect(receive(candidate, 'n2', appendEntries({ term: 0 })).server.role.kind).toBe('candidate');
  });

  it('start another election when the timer fires (Figure 2, Rules for Servers, candidates, §5.2)', () => {
    const { server, sent } = fire(candidate, 'election');
    expect(server).toMatchObject({ currentTerm: 2, role: { kind: 'candidate', votes: ['n1'] } });
    expect(sent).toHaveLength(2);
  });
});

describe('Rules for leaders', () => {
  it('send heartbeats immediately, and then regularly (Figure 2, Rules for Servers, leaders, §5.2)', () => {
    const candidate = testServerWith({ currentTerm: 1, role: { kind: 'candidate', votes: ['n1'] } });
    const elected = receive(candidate, 'n2', vote(true, 1));
    expect(elected.sent.map(([to, { kind }]) => `${to} ${kind}`)).toEqual(['n2 AppendEntries', 'n3 AppendEntries']); // oxfmt-ignore
    expect(elected.effects).toContainEqual({ kind: 'setTimer', timer: 'heartbeat', after: 50 });
    const afterHeartbeat = fire(elected.server, 'heartbeat');
    expect(afterHeartbeat.sent).toHaveLength(2);
    expect(afterHeartbeat.effects).toContainEqual({ kind: 'setTimer', timer: 'heartbeat', after: 50 });
  });

  it('append a client’s command, and respond when it is applied (Figure 2, Rules for Servers, leaders, §5.3)', () => {
    const pending = submit(testLeaderWith({ currentTerm: 1 }), 'x');
    expect(pending.server.log.entries).toMatchObject([{ term: 1, command: 'x', client: 'bo', request: 1 }]);
    expect(pending.replies).toEqual([]);
    const acknowledged = receive(pending.server, 'n2', successfulAppendReply(1, 1));
    expect(acknowledged.server.machine).toEqual(['x']);
    expect(acknowledged.replies).toEqual([{ kind: 'done', output: 1 }]);
  });

  it('send a follower all entries from its next index on (Figure 2, Rules for Servers, leaders, §5.3)', () => {
    const leader = testLeaderWith({ log: logWithTerms(1, 1, 1) }, { nextIndex: { n2: 2, n3: 4 } });
    const entries = [command(1, 2), command(1, 3)];
    expect(fire(leader, 'heartbeat').sent).toMatchObject([
      ['n2', { prevLogIndex: 1, prevLogTerm: 1, entries }],
      ['n3', { prevLogIndex: 3, prevLogTerm: 1, entries: [] }],
    ]);
  });

  it('remember which entries a follower has stored (Figure 2, Rules for Servers, leaders, §5.3)', () => {
    const leader = testLeaderWith({ log: logWithTerms(1, 1, 1) }, { nextIndex: { n2: 2, n3: 4 } });
    const { role } = receive(leader, 'n2', successfulAppendReply(1, 3)).server;
    expect(role).toMatchObject({ nextIndex: { n2: 4, n3: 4 }, matchIndex: { n2: 3, n3: 0 } });
  });

  it('go back and try again if the logs differ (Figure 2, Rules for Servers, leaders, §5.3)', () => {
    const leader = testLeaderWith({ log: logWithTerms(1, 1, 3), currentTerm: 3 });
    const conflict = { term: null, index: 2 };
    const refused = { kind: 'AppendEntriesReply', term: 3, round: 1, success: false, conflict } as const;
    const { server, sent } = receive(leader, 'n2', refused);
    expect(server.role).toMatchObject({ nextIndex: { n2: 2 } });
    expect(sent).toMatchObject([['n2', { prevLogIndex: 1, entries: [command(1, 2), command(3, 3)] }]]);
  });

  it('commit an entry that a majority has stored, if it is from their own term (Figure 2, Rules for Servers, leaders, §5.3, §5.4)', () => {
    const leader = testLeaderWith({ log: logWithTerms(1, 2, 4), currentTerm: 4 });
    expect(receive(leader, 'n2', successfulAppendReply(4, 2)).server.commitIndex).toBe(0);
    expect(receive(leader, 'n2', successfulAppendReply(4, 3)).server.commitIndex).toBe(3);
  });
});
