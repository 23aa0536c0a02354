import { describe, expect, it } from 'vitest';
import { createTestMember, memberDiskWith, logOf, term, timerEvent } from '../testing.ts';
import { defaultTimings } from '../timings.ts';
import {
  requestVoteMessage,
  canvassPositionMessage,
  candidateInBallot,
  electedLeader,
  voteMessage,
  lastWritesAndSends,
} from './testing.ts';

describe('a member that canvasses', () => {
  it('broadcasts where its log ends, and repeats it regularly', () => {
    const member = createTestMember();
    member.start(memberDiskWith(logOf(timerEvent(), timerEvent()), [term(0, 0)]));
    const position = ['m1', 'm2'].map((to) => [to, canvassPositionMessage(0, 128)]);
    expect(member.sent).toEqual(position);
    member.fire('status', defaultTimings.electionStatusInterval);
    expect(member.sent).toEqual(position);
    expect(member.state.electionState).toBe('CANVASS');
  });

  it('nominates itself as soon as all would vote for it', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', canvassPositionMessage());
    expect(member.state.electionState).toBe('CANVASS');
    member.receive('m2', canvassPositionMessage());
    expect(member.state.electionState).toBe('NOMINATE');
  });

  it('tracks which members have responded even if its clock started below 0', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', canvassPositionMessage(), -500);
    member.receive('m2', canvassPositionMessage(), -500);
    expect(member.state.electionState).toBe('NOMINATE');
  });

  it('waits for silent members until the deadline, and then needs only a majority', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', canvassPositionMessage());
    expect(member.effects).toEqual([]);
    member.fire('election', defaultTimings.startupCanvassTimeout);
    expect(member.notes).toEqual(['NOMINATE: a majority would vote for it']);
  });

  it('continues to canvass when it is alone', () => {
    const member = createTestMember();
    member.start();
    member.fire('election', defaultTimings.startupCanvassTimeout);
    expect(member.state.electionState).toBe('CANVASS');
  });

  it.each([
    ['a longer log of the same term', canvassPositionMessage(0, 192)],
    ['a shorter log of a later term', canvassPositionMessage(1, 64)],
  ])('does not nominate itself if the others have %s', (_, better) => {
    const member = createTestMember();
    member.start(memberDiskWith(logOf(timerEvent(), timerEvent()), [term(0, 0)]));
    member.receive('m1', better);
    member.receive('m2', better);
    member.fire('election', defaultTimings.startupCanvassTimeout);
    expect(member.state.electionState).toBe('CANVASS');
  });
});

describe('a candidate', () => {
  it('writes its term to disk before it sends it to anyone', () => {
    const member = candidateInBallot();
    expect(member.state).toMatchObject({ electionState: 'CANDIDATE_BALLOT', role: 'candidate' });
    expect(lastWritesAndSends(member)).toEqual(['persist node-state', 'RequestVote', 'RequestVote']);
  });

  it('chooses a later term than any in which it was a candidate or voted', () => {
    const member = candidateInBallot({ 'node-state': { candidateTermId: 6 } });
    expect(member.state.candidateTermId).toBe(7);
  });

  it('leads as soon as all have voted for it', () => {
    const member = candidateInBallot();
    member.receive('m1', voteMessage(true));
    expect(member.state.electionState).toBe('CANDIDATE_BALLOT');
    member.receive('m2', voteMessage(true));
    expect(member.state).toMatchObject({ electionState: 'LEADER_LOG_REPLICATION', leadershipTermId: 0 });
  });

  it('waits until the ballot is over if only a majority has voted for it', () => {
    const member = candidateInBallot();
    member.receive('m1', voteMessage(true));
    member.fire('election', defaultTimings.electionTimeout);
    expect(member.state.electionState).toBe('LEADER_LOG_REPLICATION');
  });

  it('canvasses again after a single vote against it', () => {
    const member = candidateInBallot();
    member.receive('m1', voteMessage(true));
    member.receive('m2', voteMessage(false));
    member.fire('election', defaultTimings.electionTimeout);
    expect(member.state).toMatchObject({ electionState: 'CANVASS', role: 'follower' });
  });

  it('does not lead without a majority', () => {
    const member = candidateInBallot();
    member.fire('election', defaultTimings.electionTimeout);
    expect(member.notes).toEqual(['CANVASS: it didn’t win a majority, or a member voted against it']);
  });

  it('does not count votes from another ballot', () => {
    const member = candidateInBallot({ 'node-state': { candidateTermId: 0 } });
    member.receive('m1', voteMessage(true, 0));
    member.receive('m2', voteMessage(true, 0));
    expect(member.state.electionState).toBe('CANDIDATE_BALLOT');
  });
});

describe('a vote', () => {
  it('is on disk before it is sent', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', requestVoteMessage(0));
    expect(lastWritesAndSends(member)).toEqual(['persist node-state', 'Vote']);
    expect(member.sent).toEqual([['m1', voteMessage(true)]]);
    expect(member.state.electionState).toBe('FOLLOWER_BALLOT');
  });

  it('is given once per term', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', requestVoteMessage(0));
    member.receive('m2', requestVoteMessage(0));
    expect(member.sent).toEqual([['m2', voteMessage(false)]]);
  });

  it('is not given a second time after a restart', () => {
    const voted = createTestMember();
    voted.start();
    voted.receive('m1', requestVoteMessage(0));
    const written = voted.effects.flatMap((effect) =>
      effect.kind === 'persist' ? [[effect.key, effect.value]] : [],
    );
    const restarted = createTestMember();
    restarted.start(Object.fromEntries(written) as Record<string, unknown>);
    restarted.receive('m2', requestVoteMessage(0));
    expect(restarted.sent).toEqual([['m2', voteMessage(false)]]);
  });

  it('is denied to a candidate with a worse log, and no other candidate gets it in that term', () => {
    const member = createTestMember();
    member.start(memberDiskWith(logOf(timerEvent(), timerEvent()), [term(0, 0)]));
    member.receive('m1', requestVoteMessage(3, 0, 64));
    expect(member.sent).toEqual([
      ['m1', { ...voteMessage(false, 3), logLeadershipTermId: 0, logPosition: 128 }],
    ]);
    expect(member.state).toMatchObject({ candidateTermId: 3, electionState: 'CANVASS' });
  });

  it('is given by a candidate to a rival with a later term and an equally good log', () => {
    const member = candidateInBallot();
    member.receive('m1', requestVoteMessage(5));
    expect(member.sent).toEqual([['m1', voteMessage(true, 5)]]);
    expect(member.state).toMatchObject({ role: 'follower', electionState: 'FOLLOWER_BALLOT' });
  });

  it('is not given by a member that follows a leader: it canvasses first', () => {
    const member = electedLeader();
    member.receive('m1', requestVoteMessage(1));
    expect(member.sent.map(([, { kind }]) => kind)).not.toContain('Vote');
    expect(member.state).toMatchObject({ electionState: 'CANVASS', candidateTermId: 0 });
  });

  it('for a candidate that does not win makes the voter canvass again', () => {
    const member = createTestMember();
    member.start();
    member.receive('m1', requestVoteMessage(0));
    member.fire('election', defaultTimings.electionTimeout);
    expect(member.notes).toEqual(['CANVASS: FOLLOWER_BALLOT took too long']);
  });
});
