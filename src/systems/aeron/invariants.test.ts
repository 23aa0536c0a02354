import { describe, expect, it } from 'vitest';
import type { World } from '../../sim/index.ts';
import type { AeronNodeState } from './cluster.ts';
import { clusterInvariants } from './invariants.ts';
import { leaderWithCommittedTerm } from './consensus/testing.ts';
import type { AeronMemberState } from './consensus/state.ts';

const leader = leaderWithCommittedTerm().state;
const follower: AeronMemberState = { ...leader, memberId: 1, role: 'follower' };

/** The violation message for a world with these members, if there is one. */
function violationOf(...members: readonly AeronMemberState[]): string | undefined {
  const world = {
    nodes: members.map((_, index) => `m${index}`),
    state: (node: string) => members[Number(node.slice(1))]!,
    view: () => ({ starts: 1 }),
  } as unknown as World<AeronNodeState, string>;
  return clusterInvariants()(world);
}

describe('the invariants of a cluster', () => {
  it('hold for a leader and a follower with the same state', () => {
    expect(violationOf(leader, follower)).toBeUndefined();
  });

  it('allow only one leader per term', () => {
    expect(violationOf(leader, { ...follower, role: 'leader' })).toBe(
      'Members 0 and 1 are both leaders of term 0.',
    );
  });

  it('require the same committed log on every member', () => {
    const log = leader.log.map((entry) => ({ ...entry, leadershipTermId: 1 }));
    expect(violationOf(leader, { ...follower, log })).toMatch(
      /^At position 96, member 1 has committed .*, but another member/,
    );
    expect(violationOf(leader, { ...follower, log, commitPosition: 0 })).toBeUndefined();
  });

  it('do not allow time to go back', () => {
    const [entry] = leader.log;
    const log = [
      { ...entry!, timestamp: 9 },
      { ...entry!, position: 192, timestamp: 8 },
    ];
    expect(violationOf({ ...leader, log, commitPosition: 192 })).toBe(
      'On member 0, time goes backward at position 192, from 9 to 8.',
    );
  });

  it('do not allow time to go back from one commit to the next', () => {
    const [entry] = leader.log;
    const first = { ...entry!, timestamp: 9 };
    const second = { ...entry!, position: 192, timestamp: 8 };
    let state: AeronMemberState = { ...leader, log: [first, second] };
    const world = {
      nodes: ['m0'],
      state: () => state,
      view: () => ({ starts: 1 }),
    } as unknown as World<AeronNodeState, string>;
    const checkInvariants = clusterInvariants();
    expect(checkInvariants(world)).toBeUndefined();
    state = { ...state, commitPosition: 192 };
    expect(checkInvariants(world)).toBe('On member 0, time goes backward at position 192, from 9 to 8.');
  });

  it('require one state of the service at every position', () => {
    expect(violationOf({ ...leader, service: { sum: 1 } }, { ...follower, service: { sum: 2 } })).toBe(
      'Member 1 differs from member 0 at log position 96, after NewLeadershipTermEvent: sum is 2 on member 1, and 1 on member 0. Both applied the same log, so the service depends on something outside the log.',
    );
  });

  it('require the same timers and sessions on every member', () => {
    expect(violationOf(leader, { ...follower, timers: [{ correlationId: 7, deadline: 900 }] })).toMatch(
      'member 1 has timer 7 due at 900, and member 0 has no timer.',
    );
  });

  it('are checked separately for every world', () => {
    const checkInvariants = clusterInvariants();
    const world = (member: AeronMemberState) =>
      ({ nodes: ['m0'], state: () => member, view: () => ({ starts: 1 }) }) as unknown as World<
        AeronNodeState,
        string
      >;
    expect(checkInvariants(world(leader))).toBeUndefined();
    expect(checkInvariants(world({ ...follower, role: 'leader' }))).toBeUndefined();
  });
});
