import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  testLeaderWith,
  logWithTerms,
  testServerWith,
  requestVote,
  createStepper,
  type TestRaftMessage,
} from './testing.ts';

const { receive, fire } = createStepper({ preVote: true });
const preVote = (term: number, lastLogIndex = 0, lastLogTerm = 0): TestRaftMessage => ({
  kind: 'PreVote',
  term,
  lastLogIndex,
  lastLogTerm,
});
const reply = (voteGranted: boolean, term: number): TestRaftMessage => ({
  kind: 'PreVoteReply',
  term,
  voteGranted,
});

describe('a pre-vote', () => {
  it('comes before an election, and does not start a term', () => {
    const { server, sent, effects } = fire(
      testServerWith({ log: logWithTerms(1, 2), currentTerm: 2, votedFor: 'n2' }),
      'election',
    );
    expect(server).toMatchObject({
      currentTerm: 2,
      votedFor: 'n2',
      role: { kind: 'pre-candidate', votes: ['n1'] },
    });
    expect(sent).toEqual([
      ['n2', preVote(3, 2, 2)],
      ['n3', preVote(3, 2, 2)],
    ]);
    expect(effects.filter(({ kind }) => kind === 'persist')).toEqual([]);
  });

  it('is granted without a change of the voter’s term, vote or timer', () => {
    const voter = testServerWith({ currentTerm: 2, votedFor: 'n3' });
    const { server, effects } = receive(voter, 'n2', preVote(9));
    expect(server).toBe(voter);
    expect(effects).toEqual([{ kind: 'send', to: 'n2', message: reply(true, 2) }]);
  });

  it('is rejected if the sender’s log could not win, or if the term has already started', () => {
    expect(receive(testServerWith({ log: logWithTerms(1) }), 'n2', preVote(2)).sent).toEqual([
      ['n2', reply(false, 1)],
    ]);
    expect(receive(testServerWith({ currentTerm: 2 }), 'n2', preVote(2)).sent).toEqual([
      ['n2', reply(false, 2)],
    ]);
  });

  it('is rejected by a leader, and by a voter that had contact with one within the shortest timeout, by its own clock', () => {
    expect(receive(testLeaderWith({ currentTerm: 1 }), 'n2', preVote(2)).sent).toEqual([
      ['n2', reply(false, 1)],
    ]);
    const { server } = receive(testServerWith({ currentTerm: 1 }), 'n3', appendEntries(), 5_000);
    expect(receive(server, 'n2', preVote(2), 5_149).sent).toEqual([['n2', reply(false, 1)]]);
    expect(receive(server, 'n2', preVote(2), 5_150).sent).toEqual([['n2', reply(true, 1)]]);
    // After its clock was set back, a server can't measure the elapsed time.
    expect(receive(server, 'n2', preVote(2), 10).sent).toEqual([['n2', reply(true, 1)]]);
  });

  it('starts the election when a majority has granted it', () => {
    const preCandidate = fire(testServerWith({ currentTerm: 4 }), 'election').server;
    expect(receive(preCandidate, 'n2', reply(false, 4)).server).toBe(preCandidate);
    // A voter can still be in an earlier term.
    const { server, sent } = receive(preCandidate, 'n2', reply(true, 2));
    expect(server).toMatchObject({
      currentTerm: 5,
      votedFor: 'n1',
      role: { kind: 'candidate', votes: ['n1'] },
    });
    expect(sent.map(([, { kind }]) => kind)).toEqual(['RequestVote', 'RequestVote']);
    expect(receive(server, 'n3', reply(true, 4)).server).toBe(server);
  });

  it('ends when a leader appears, or when a candidate gets the server’s vote', () => {
    const preCandidate = fire(testServerWith({ currentTerm: 1 }), 'election').server;
    expect(receive(preCandidate, 'n2', appendEntries()).server.role).toEqual({
      kind: 'follower',
      leader: 'n2',
    });
    expect(receive(preCandidate, 'n2', requestVote(1, 0, 0)).server.role).toEqual({
      kind: 'follower',
      leader: null,
    });
  });

  it('tells the sender about a later term when it is rejected', () => {
    const preCandidate = fire(testServerWith({ currentTerm: 1 }), 'election').server;
    expect(receive(preCandidate, 'n2', reply(false, 6)).server).toMatchObject({
      currentTerm: 6,
      role: { kind: 'follower' },
    });
  });
});

describe('an election timeout', () => {
  it('makes a server immediately the leader if it is the only member', () => {
    const { server } = fire(testServerWith({ members: ['n1'], initialMembers: ['n1'] }), 'election');
    expect(server).toMatchObject({ currentTerm: 1, commitIndex: 1, role: { kind: 'leader' } });
  });

  it('does not make a server a candidate before it is added to the cluster', () => {
    const nonMember = testServerWith({ members: ['n2', 'n3'], initialMembers: ['n2', 'n3'] });
    expect(fire(nonMember, 'election')).toMatchObject({ server: nonMember, effects: [] });
  });

  it('makes a removed server a candidate until the change is committed, because it may be the only one that can win', () => {
    const change = { term: 1, kind: 'configuration', members: ['n2'], client: 'adm', request: 1 } as const;
    const log = { base: { index: 0, term: 0 }, entries: [change] };
    const removed = testServerWith({ log, members: ['n2'], initialMembers: ['n1', 'n2'] });
    const preCandidate = fire(removed, 'election');
    expect(preCandidate.sent).toEqual([['n2', preVote(2, 1, 1)]]);
    const elected = receive(receive(preCandidate.server, 'n2', reply(true, 1)).server, 'n2', { kind: 'RequestVoteReply', term: 2, voteGranted: true }); // oxfmt-ignore
    expect(elected.server.role.kind).toBe('leader');
  });
});
