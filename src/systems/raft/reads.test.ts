import { describe, expect, it } from 'vitest';
import { isReadReady, readIndex } from './reads.ts';
import {
  appendEntries,
  testLeaderWith,
  commandListMachine,
  logWithTerms,
  members,
  testServerWith,
  createStepper,
  successfulAppendReply,
  type TestRaftMessage,
} from './testing.ts';

const { receive, submit, fire } = createStepper();
const applied = { commitIndex: 2, lastApplied: 2, machine: ['c1', 'c2'] };
const leader = testLeaderWith({ log: logWithTerms(1, 1), ...applied });

describe('readIndex', () => {
  it('is the commit index if the leader has committed an entry from its term', () => {
    expect(readIndex(logWithTerms(1, 2, 2), 2, 2)).toBe(2);
  });

  it('is otherwise the first entry of its term, because it does not know which earlier ones are committed', () => {
    expect(readIndex(logWithTerms(1, 1, 1, 3, 3), 1, 3)).toBe(4);
  });
});

describe('isReadReady', () => {
  it('waits for a majority, and for the machine', () => {
    const read = { client: 'bo', request: 1, command: 'look', index: 4, round: 7 };
    expect(isReadReady(read, 7, 4)).toBe(true);
    expect(isReadReady(read, 6, 4)).toBe(false);
    expect(isReadReady(read, 7, 3)).toBe(false);
  });
});

describe('a read', () => {
  it('writes nothing, and starts a new round of messages to all others', () => {
    const { server, sent, effects } = submit(leader, 'look');
    expect(server.log).toBe(leader.log);
    expect(sent).toMatchObject([
      ['n2', { kind: 'AppendEntries', entries: [], round: 2 }],
      ['n3', { kind: 'AppendEntries', entries: [], round: 2 }],
    ]);
    expect(effects.filter(({ kind }) => kind === 'append' || kind === 'reply')).toEqual([]);
  });

  it('is served when a majority has acknowledged a message that was sent after it arrived, and not an earlier one', () => {
    const pending = submit(leader, 'look').server;
    const early = receive(pending, 'n2', successfulAppendReply(1, 2, 1));
    expect(early.replies).toEqual([]);
    const late = receive(early.server, 'n3', successfulAppendReply(1, 2, 2));
    expect(late.replies).toEqual([{ kind: 'done', output: 2 }]);
    expect(receive(late.server, 'n2', successfulAppendReply(1, 2, 2)).replies).toEqual([]);
  });

  it('counts a rejection as an acknowledgment, because it contains no later term', () => {
    const conflict = { term: null, index: 1 };
    const rejection = { kind: 'AppendEntriesReply', term: 1, round: 2, success: false, conflict } as const;
    expect(receive(submit(leader, 'look').server, 'n2', rejection).replies).toEqual([
      { kind: 'done', output: 2 },
    ]);
  });

  const snapshot = { last: { index: 2, term: 1 }, members, machine: [], sessions: [] };
  it.each<TestRaftMessage>([
    {
      kind: 'AppendEntries',
      term: 1,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
      round: 2,
    },
    { kind: 'InstallSnapshot', term: 1, snapshot, round: 2 },
  ])('is not confirmed by the reply to an $kind that the leader sent in an earlier term', (delayed) => {
    const reelected = testLeaderWith({ currentTerm: 2, log: logWithTerms(1, 2), ...applied });
    const [, reply] = receive(testServerWith({ self: 'n2', currentTerm: 2 }), 'n1', delayed).sent[0]!;
    const waiting = submit(reelected, 'look').server;
    expect(reply).toMatchObject({ term: 2 });
    expect(receive(waiting, 'n2', reply).replies).toEqual([]);
    expect(receive(waiting, 'n2', successfulAppendReply(2, 2, 2)).replies).toEqual([
      { kind: 'done', output: 2 },
    ]);
  });

  it('waits at a new leader until an entry of its term is committed', () => {
    const fresh = testLeaderWith({
      log: logWithTerms(1, 1, 2),
      ...applied,
      commitIndex: 1,
      lastApplied: 1,
      machine: ['c1'],
    });
    const confirmed = receive(submit(fresh, 'look').server, 'n2', successfulAppendReply(2, 2, 2));
    expect(confirmed.replies).toEqual([]);
    expect(receive(confirmed.server, 'n2', successfulAppendReply(2, 3, 2)).replies.at(-1)).toEqual({
      kind: 'done',
      output: 3,
    });
  });

  it('is served immediately if there is no other member', () => {
    const alone = testLeaderWith({
      log: logWithTerms(1, 1),
      ...applied,
      members: ['n1'],
      initialMembers: ['n1'],
    });
    expect(submit(alone, 'look').replies).toEqual([{ kind: 'done', output: 2 }]);
  });

  it('is redirected, not forgotten, when the leader steps down', () => {
    const pending = submit(leader, 'look').server;
    const redirect = { kind: 'not-leader', leader: null };
    expect(receive(pending, 'n2', successfulAppendReply(5, 0, 1)).replies).toEqual([redirect]);
    expect(receive(pending, 'n3', appendEntries({ term: 5 })).replies).toEqual([redirect]);
    expect(fire(pending, 'election').replies).toEqual([redirect]);
  });

  it('goes through the log if the options say so', () => {
    const { submit: submitLog } = createStepper({ reads: 'log' });
    expect(submitLog(leader, 'look').server.log.entries).toHaveLength(3);
  });

  it('is redirected to the leader by all other servers', () => {
    const follower = testServerWith({ role: { kind: 'follower', leader: 'n3' } });
    expect(submit(follower, 'look').replies).toEqual([{ kind: 'not-leader', leader: 'n3' }]);
    expect(commandListMachine.apply(['x'], 'look').state).toEqual(['x']);
  });
});
