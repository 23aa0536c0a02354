import { defineRandomizedTest } from '#suite';
import { describe, expect, it } from 'vitest';
import {
  acknowledge,
  append,
  commitPosition,
  newLeader,
  type Leader,
} from '#exercise/total-ordering/quorum-commit';

const names = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];

/** A leader `a` of a group of this size. It has stored entries up to `end`, and has no acknowledgements yet. */
const leaderOf = (members: number, end: number) => append(newLeader('a', names.slice(0, members)), end);

/** Acknowledgements in the order in which they arrive: `['b', 3]` means that b has stored 3 entries. */
const hear = (leader: Leader, says: readonly (readonly [string, number])[]) =>
  says.reduce((before, [from, position]) => acknowledge(before, from, position), leader);

/**
 * The commit position in a group of this size, in which `others` members besides the leader have stored all 5 entries.
 */
const committedWith = (members: number, others: number) =>
  hear(
    leaderOf(members, 5),
    names.slice(1, 1 + others).map((name) => [name, 5] as const),
  ).commit;

describe('an entry is committed', () => {
  it('immediately in a group of one', () => {
    expect(leaderOf(1, 5).commit).toBe(5);
  });

  it('when more than half have it, the leader included, without waiting for the others', () => {
    expect({
      '3 members, the leader and 1 more': committedWith(3, 1),
      '5 members, the leader and 2 more': committedWith(5, 2),
      '7 members, the leader and 3 more': committedWith(7, 3),
    }).toEqual({
      '3 members, the leader and 1 more': 5,
      '5 members, the leader and 2 more': 5,
      '7 members, the leader and 3 more': 5,
    });
  });

  it('not with fewer, and not with exactly half', () => {
    const tooFew = {
      '3 members, the leader alone': committedWith(3, 0),
      '5 members, the leader and 1 more': committedWith(5, 1),
      '7 members, the leader and 2 more': committedWith(7, 2),
      '2 members, the leader alone': committedWith(2, 0),
      '4 members, the leader and 1 more': committedWith(4, 1),
      '6 members, the leader and 2 more': committedWith(6, 2),
    };
    expect(tooFew).toEqual(Object.fromEntries(Object.keys(tooFew).map((group) => [group, 0])));
    const { commit } = hear(leaderOf(3, 10), [['b', 9]]);
    expect({ 'entry 10, which only the leader has': commit >= 10 ? 'committed' : 'not committed' }).toEqual({
      'entry 10, which only the leader has': 'not committed',
    });
  });

  it('by members with different positions, since each position includes all earlier entries', () => {
    const { commit } = hear(leaderOf(3, 9), [['b', 5], ['c', 3]]); // oxfmt-ignore
    expect({ 'entry 3, which a, b and c have': commit >= 3 ? 'committed' : 'not committed' }).toEqual({
      'entry 3, which a, b and c have': 'committed',
    });
  });
});

describe('a member', () => {
  it('counts once, however often it acknowledges', () => {
    const once = hear(leaderOf(5, 4), [['b', 4]]); // oxfmt-ignore
    const thrice = hear(leaderOf(5, 4), [['b', 4], ['b', 4], ['b', 4]]); // oxfmt-ignore
    expect(thrice.commit).toBe(once.commit);
  });

  it('counts once, even if it is the leader and acknowledges its own entries', () => {
    const leader = leaderOf(3, 4);
    expect(hear(leader, [['a', 4]]).commit).toBe(leader.commit);
  });

  it('keeps its position when an older acknowledgment arrives late', () => {
    const inOrder = hear(leaderOf(5, 9), [['b', 2], ['b', 8], ['c', 8]]); // oxfmt-ignore
    const late = hear(leaderOf(5, 9), [['b', 8], ['b', 2], ['c', 8]]); // oxfmt-ignore
    expect(late.commit).toBe(inOrder.commit);
  });

  it('keeps its position when the leader stores more entries', () => {
    const before = hear(append(leaderOf(5, 5), 1), [['b', 5], ['c', 5]]); // oxfmt-ignore
    const between = hear(append(hear(leaderOf(5, 5), [['b', 5]]), 1), [['c', 5]]);
    expect({ 'commit position': between.commit }).toEqual({ 'commit position': before.commit });
  });

  it('does not change the end of the leader’s own log', () => {
    expect({ end: hear(leaderOf(3, 9), [['b', 5]]).end }).toEqual({ end: 9 });
  });

  it('counts only if it belongs to the group', () => {
    const leader = leaderOf(3, 4);
    expect(hear(leader, [['x', 4], ['y', 4]]).commit).toBe(leader.commit); // oxfmt-ignore
  });
});

describe('the commit position', () => {
  it('does not pass the end of the leader’s own log', () => {
    const { commit } = hear(leaderOf(5, 4), [['b', 9], ['c', 9], ['d', 9]]); // oxfmt-ignore
    expect(commit).toBeLessThanOrEqual(4);
  });

  it('does not go back when a new leader takes over and has few acknowledgments', () => {
    const successor = newLeader('b', ['a', 'b', 'c'], 9, 7);
    expect(commitPosition(successor)).toBeGreaterThanOrEqual(7);
    expect(acknowledge(successor, 'c', 2).commit).toBeGreaterThanOrEqual(7);
  });
});

it('does not change the leader that it was given', () => {
  const before = newLeader('a', ['a', 'b', 'c'], 2);
  append(before, 1);
  acknowledge(before, 'b', 2);
  expect(before).toEqual(newLeader('a', ['a', 'b', 'c'], 2));
});

defineRandomizedTest();
