import { describe, expect, it } from 'vitest';
import type { ClusterMessage } from '../messages.ts';
import { createTestMember, memberDiskWith, logOf, term, timerEvent } from '../testing.ts';
import { defaultTimings } from '../timings.ts';
import {
  appendPositionMessage,
  canvassPositionMessage,
  candidateInBallot,
  electedLeader,
  voteMessage,
  lastWritesAndSends,
} from './testing.ts';

describe('a leader', () => {
  it('records its term before it announces it', () => {
    const member = candidateInBallot();
    member.receive('m1', voteMessage(true));
    member.receive('m2', voteMessage(true));
    expect(lastWritesAndSends(member)[0]).toBe('append recording-log');
    expect(member.sent.map(([, { kind }]) => kind)).toContain('NewLeadershipTerm');
  });

  it('is not ready until a majority has joined its term: positions of other members do not count', () => {
    const member = candidateInBallot();
    member.receive('m1', voteMessage(true));
    member.receive('m2', voteMessage(true));
    member.receive('m1', canvassPositionMessage());
    expect(member.state.electionState).toBe('LEADER_LOG_REPLICATION');
    member.receive('m1', appendPositionMessage(0, 0));
    expect(member.state.electionState).toBe('CLOSED');
  });

  it('is not ready until a majority has its log up to the beginning of the term', () => {
    const member = createTestMember();
    member.start(memberDiskWith(logOf(timerEvent(), timerEvent()), [term(0, 0)]));
    member.receive('m1', canvassPositionMessage(0, 64));
    member.receive('m2', canvassPositionMessage(0, 64));
    member.fire('election');
    member.receive('m1', voteMessage(true, 1));
    member.receive('m2', voteMessage(true, 1));
    member.receive('m1', appendPositionMessage(1, 64));
    expect(member.state).toMatchObject({ electionState: 'LEADER_LOG_REPLICATION', commitPosition: 0 });
    member.receive('m1', appendPositionMessage(1, 128));
    expect(member.state).toMatchObject({ electionState: 'CLOSED', commitPosition: 128 });
  });

  it('passes through replay, init and ready, and appends the beginning of its term to the log', () => {
    const member = electedLeader();
    expect(member.notes.map((text) => text.split(':')[0])).toEqual([
      'LEADER_REPLAY',
      'LEADER_INIT',
      'LEADER_READY',
      'CLOSED',
    ]);
    expect(member.state.log).toMatchObject([{ kind: 'NewLeadershipTermEvent', position: 96 }]);
  });

  it('applies an entry only when a majority has it', () => {
    const member = electedLeader();
    expect(member.state.commitPosition).toBe(0);
    member.receive('m1', appendPositionMessage(0, 96));
    expect(member.state.commitPosition).toBe(96);
  });

  it('steps down if it receives nothing from a majority for the length of the timeout', () => {
    const member = electedLeader();
    member.fire('heartbeat', defaultTimings.leaderHeartbeatTimeout - 1);
    expect(member.state.role).toBe('leader');
    member.fire('heartbeat', defaultTimings.leaderHeartbeatTimeout);
    expect(member.notes).toEqual(['CANVASS: no majority of followers is active']);
  });

  it.each<readonly [string, ClusterMessage]>([
    ['a vote in a later term', voteMessage(false, 4)],
    ['a commit position of a later term', { kind: 'CommitPosition', leadershipTermId: 4, logPosition: 0 }],
  ])('steps down when it receives %s', (_, message) => {
    const member = electedLeader();
    member.receive('m2', message);
    expect(member.state).toMatchObject({ role: 'follower', electionState: 'CANVASS' });
  });
});
