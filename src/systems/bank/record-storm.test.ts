import { expect, it } from 'vitest';
import { recordStorm } from './record-storm.ts';
import { reference } from './reference.ts';

const storms = [17, 18, 19].map((seed) => recordStorm(reference, seed));

it('accounts for every cent: fees add up to zero, and the accounts hold what was deposited', () => {
  for (const { broken, accounts, report } of storms) {
    const sum = (cents: readonly number[]) => cents.reduce((all, each) => all + each, 0);
    expect(broken).toBeNull();
    expect(sum(accounts.map(({ fees }) => fees))).toBe(0);
    expect(sum(accounts.map(({ closing }) => closing))).toBe(report.money.held);
    expect(accounts.at(-1)!.account).toBe('fees');
    for (const { moved, fees, closing } of accounts) expect(moved + fees).toBe(closing);
  }
});

it('shows each member without gaps, one leader at a time, and the time without one', () => {
  for (const { members, report } of storms) {
    expect(members.map(({ member }) => member)).toEqual(report.members);
    const leaderPeriods = members.flatMap(({ stretches }) => {
      expect(stretches[0]!.from).toBe(0);
      stretches.slice(1).forEach(({ from }, index) => expect(from).toBe(stretches[index]!.until));
      return stretches.filter(({ as }) => as === 'leader');
    });
    leaderPeriods.sort((one, other) => one.from - other.from);
    leaderPeriods
      .slice(1)
      .forEach(({ from }, index) => expect(from).toBeGreaterThanOrEqual(leaderPeriods[index]!.until));
    const timeWithLeader = leaderPeriods.reduce((all, { from, until }) => all + until - from, 0);
    expect(timeWithLeader).toBeGreaterThan(0);
    expect(report.lasted - timeWithLeader).toBeCloseTo(report.withoutLeader.total, 0);
  }
});
