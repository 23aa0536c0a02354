import { expect, it } from 'vitest';
import { runScenario } from '../../sim/index.ts';
import { bankSystem } from './cluster.ts';
import { reference } from './reference.ts';
import { reportOf } from './report.ts';
import { generateBankStorm } from './storm.ts';

const reports = Array.from({ length: 30 }, (_, nth) =>
  reportOf(runScenario(bankSystem(reference), generateBankStorm(nth + 1)).trace),
);
const sum = (of: (report: (typeof reports)[number]) => number) =>
  reports.reduce((all, report) => all + of(report), 0);

it('each rule prevents something in some storm', () => {
  const times = reports[0]!.prevented.map(
    ({ rule }, nth) => [rule, sum(({ prevented }) => prevented[nth]!.times)] as const,
  );
  expect(times.filter(([, count]) => count === 0)).toEqual([]);
});

it('each kind of fault happens in some storm', () => {
  const kinds = Object.keys(reports[0]!.faults) as (keyof (typeof reports)[0]['faults'])[];
  expect(kinds.filter((kind) => sum(({ faults }) => faults[kind]) === 0)).toEqual([]);
});

it('money that was deposited was withdrawn, or is still there', () => {
  for (const { money, orders } of reports) {
    expect(money.held).toBe(money.paidIn - money.paidOut);
    expect(orders.done + orders.refused).toBe(orders.given);
  }
  expect(sum(({ money }) => money.paidOut)).toBeGreaterThan(0);
});
