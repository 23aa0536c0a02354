import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  command,
  testLeaderWith,
  logWithTerms,
  testServerWith,
  createStepper,
  successfulAppendReply,
  type TestRaftMessage,
} from './testing.ts';

const { receive, fire, submit } = createStepper();
const rejection = (term: number, index: number, round = 1): TestRaftMessage => ({
  kind: 'AppendEntriesReply',
  term,
  round,
  success: false,
  conflict: { term: null, index },
});

describe('replication', () => {
  it('sends the next entry without waiting for a reply', () => {
    const once = submit(testLeaderWith({ currentTerm: 1 }), 'x');
    const twice = submit(once.server, 'y', 'bo', 2);
    expect(twice.sent).toMatchObject([
      ['n2', { prevLogIndex: 1, entries: [{ command: 'y' }] }],
      ['n3', { prevLogIndex: 1, entries: [{ command: 'y' }] }],
    ]);
  });

  it('sends lost entries again only once, no matter how many later messages are rejected', () => {
    let server = testLeaderWith({ currentTerm: 1 });
    for (const request of [1, 2, 3]) server = submit(server, 'x', 'bo', request).server;
    const first = receive(server, 'n2', rejection(1, 1));
    expect(first.sent).toMatchObject([['n2', { prevLogIndex: 0, entries: [{}, {}, {}] }]]);
    expect(receive(first.server, 'n2', rejection(1, 1)).sent).toEqual([]);
  });

  it('sends no new entries to a member that is behind until it has replied', () => {
    const lagging = testLeaderWith({ log: logWithTerms(1, 1) }, { nextIndex: { n2: 1, n3: 3 } });
    expect(submit(lagging, 'x').sent.map(([to]) => to)).toEqual(['n3']);
  });

  it('sends a member that is behind a limited number of entries at a time, each time after a reply', () => {
    const { receive: receiveFew, fire: fireFew } = createStepper({ entriesPerMessage: 2 });
    const leader = testLeaderWith({ log: logWithTerms(1, 1, 1, 1, 1) }, { nextIndex: { n2: 1, n3: 6 } });
    expect(fireFew(leader, 'heartbeat').sent[0]).toMatchObject([
      'n2',
      { entries: [command(1, 1), command(1, 2)] },
    ]);
    const next = receiveFew(leader, 'n2', successfulAppendReply(1, 2));
    expect(next.sent).toMatchObject([['n2', { prevLogIndex: 2, entries: [command(1, 3), command(1, 4)] }]]);
    const last = receiveFew(next.server, 'n2', successfulAppendReply(1, 4));
    expect(last.sent).toMatchObject([['n2', { prevLogIndex: 4, entries: [command(1, 5)] }]]);
    expect(receiveFew(last.server, 'n2', successfulAppendReply(1, 5)).sent).toEqual([]);
  });

  it('ignores replies from earlier terms, and from servers that are no longer members', () => {
    const leader = testLeaderWith({ log: logWithTerms(1, 2) });
    expect(receive(leader, 'n2', successfulAppendReply(1, 2)).server).toBe(leader);
    expect(receive(leader, 'n9', successfulAppendReply(2, 2)).server).toBe(leader);
  });

  it('continues with the entries after a snapshot when it is installed', () => {
    const snapshot = {
      last: { index: 2, term: 1 },
      members: ['n1', 'n2', 'n3'],
      machine: ['c1', 'c2'],
      sessions: [],
    };
    const log = { base: snapshot.last, entries: [command(1, 3)] };
    const leader = testLeaderWith(
      { log, snapshot, currentTerm: 1, commitIndex: 2, lastApplied: 2 },
      { nextIndex: { n2: 1, n3: 4 } },
    );
    const installed = { kind: 'InstallSnapshotReply', term: 1, matchIndex: 2, round: 1 } as const;
    const { server, sent } = receive(leader, 'n2', installed);
    expect(server.role).toMatchObject({ nextIndex: { n2: 3 }, matchIndex: { n2: 2 } });
    expect(sent).toMatchObject([['n2', { prevLogIndex: 2, prevLogTerm: 1, entries: [command(1, 3)] }]]);
  });
});

describe('a leader', () => {
  it('first appends a no-op, because it can commit nothing before that (§8)', () => {
    const candidate = testServerWith({
      log: logWithTerms(1),
      currentTerm: 2,
      role: { kind: 'candidate', votes: ['n1'] },
    });
    const elected = receive(candidate, 'n2', { kind: 'RequestVoteReply', term: 2, voteGranted: true }).server;
    expect(elected.log.entries[1]).toEqual({ term: 2, kind: 'no-op' });
    expect(receive(elected, 'n2', successfulAppendReply(2, 2)).server).toMatchObject({
      commitIndex: 2,
      machine: ['c1'],
    });
  });

  it('steps down if no majority has replied for a whole election timeout (dissertation §6.2)', () => {
    const leader = fire(testLeaderWith({ currentTerm: 1 }), 'heartbeat').server;
    const acked = fire(receive(leader, 'n2', successfulAppendReply(1, 0, 2)).server, 'election');
    expect(acked.server.role).toMatchObject({ kind: 'leader', checkedRound: 2 });
    expect(acked.effects).toMatchObject([{ kind: 'setTimer', timer: 'election' }]);
    const unacked = fire(fire(acked.server, 'heartbeat').server, 'election');
    expect(unacked.server).toMatchObject({ currentTerm: 1, votedFor: 'n1', role: { kind: 'follower' } });
    expect(unacked.effects).toContainEqual({ kind: 'cancelTimer', timer: 'heartbeat' });
  });

  it('waits as long as any other follower after it steps down', () => {
    const { effects } = receive(testLeaderWith({ currentTerm: 1 }), 'n2', successfulAppendReply(4, 0));
    expect(effects).toContainEqual({ kind: 'setTimer', timer: 'election', after: [150, 300] });
    expect(effects).toContainEqual({ kind: 'cancelTimer', timer: 'heartbeat' });
  });

  it('responds to its own clients, but not to those of an earlier leader, which retry', () => {
    const leader = submit(testLeaderWith({ log: logWithTerms(1), currentTerm: 2 }), 'x').server;
    expect(receive(leader, 'n2', successfulAppendReply(2, 2)).replies).toEqual([{ kind: 'done', output: 2 }]);
    const follower = testServerWith({ log: logWithTerms(1) });
    const committed = appendEntries({ prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 });
    expect(receive(follower, 'n2', committed).replies).toEqual([]);
  });

  it('appends a retry again, and responds to both with the result of the first', () => {
    const twice = submit(submit(testLeaderWith({ currentTerm: 1 }), 'x').server, 'x').server;
    const { server, replies } = receive(twice, 'n2', successfulAppendReply(1, 2));
    expect(server.machine).toEqual(['x']);
    expect(replies).toEqual([
      { kind: 'done', output: 1 },
      { kind: 'done', output: 1 },
    ]);
  });
});
