import { describe, expect, it } from 'vitest';
import { notification } from '../notification.ts';
import { runShop } from '../run.ts';
import { parseWorkload } from '../workloads.ts';
import { findInvariantViolations } from './invariants.ts';

const paid = parseWorkload(
  [50, 'ana', 'create ana in Berlin, DE'],
  [200, 'ana', 'order 1: lamp for 200.00 by ana'],
  [300, 'ana', 'pay 1'],
  [305, 'ana', 'pay 1'],
  [600, 'ana', 'list shipped'],
);

describe('The outcome of a workload', () => {
  const { outcome, trace } = runShop(notification, { workload: paid });

  it('contains the reply to each request, and the number of messages that it caused', () => {
    expect(outcome.requests.map(({ words, reply }) => [words, reply])).toEqual([
      ['create ana in Berlin, DE', { kind: 'done' }],
      ['order 1: lamp for 200.00 by ana', { kind: 'done' }],
      ['pay 1', { kind: 'done' }],
      ['pay 1', { kind: 'rejected', reason: 'Order 1 is already paid.' }],
      ['list shipped', { kind: 'answer', lines: ['order 1: lamp for ana'] }],
    ]);
    const sent = trace.events.filter((event) => event.kind === 'send' && event.role === 'message').length;
    const counted = outcome.requests.reduce((sum, { messages }) => sum + messages, 0);
    expect(counted).toBe(sent);
  });

  it('contains the total of an order, its parcel and invoice, and when readers began to show it', () => {
    const [order] = outcome.orders;
    expect(order).toMatchObject({ order: 1, item: 'lamp', user: 'ana', total: 18_000, paid: true });
    expect(order!.parcels).toMatchObject([{ address: 'Berlin', home: 'Berlin' }]);
    expect(order!.invoices).toMatchObject([{ total: 18_000, tax: 3_420 }]);
    expect(order!.listedAt).toBeGreaterThan(order!.parcels[0]!.at);
  });

  it('has no reply for an unanswered request, and no stores for a node that is down', () => {
    const fault = { kind: 'down', node: 'users', from: 10, until: 400 } as const;
    const { requests, stores, orders } = runShop(notification, {
      workload: paid,
      faults: [fault],
      until: 190,
    }).outcome;
    expect(requests).toMatchObject([{ words: 'create ana in Berlin, DE', reply: null, repliedAt: null }]);
    expect(stores.find(({ node }) => node === 'users')).toEqual({ node: 'users', stores: [] });
    expect(orders).toEqual([]);
  });

  it('cannot be computed for a fault that does not end after it begins', () => {
    const fault = { kind: 'down', node: 'users', from: 400, until: 400 } as const;
    expect(() => runShop(notification, { faults: [fault] })).toThrow(
      new RangeError(
        'The fault “down” lasts from 400 to 400 ms. Its end time must be later than its start time.',
      ),
    );
  });
});

describe('An invariant violation', () => {
  const run = runShop(notification, { workload: paid });
  const [order] = run.outcome.orders;
  const brokenIn = (changed: Partial<typeof order>) =>
    findInvariantViolations({ ...run, outcome: { ...run.outcome, orders: [{ ...order!, ...changed }] } });

  it('is not reported for a correct run', () => {
    expect(findInvariantViolations(run)).toEqual([]);
  });

  it('is reported with a message: shipped twice, never invoiced, a wrong amount', () => {
    expect(brokenIn({ parcels: [...order!.parcels, ...order!.parcels] })).toContain(
      'Order 1 was shipped 2 times instead of 1.',
    );
    expect(brokenIn({ invoices: [] })).toContain('Order 1 was invoiced 0 times instead of 1.');
    expect(brokenIn({ invoices: [{ ...order!.invoices[0]!, total: 20_000 }] })).toContain(
      'Order 1 costs 180.00, but was invoiced at 200.00 + 34.20 tax.',
    );
  });

  it('is reported with a message: confirmed but missing, rejected but executed, a wrong query result', () => {
    expect(findInvariantViolations({ ...run, outcome: { ...run.outcome, orders: [] } })).toEqual(
      expect.arrayContaining([
        '“order 1: lamp for 200.00 by ana” was confirmed to ana, but is missing at the end of the run.',
        '“pay 1” was confirmed to ana, but is missing at the end of the run.',
        'orders shows “order 1: lamp for ana” for list-shipped, but should show “”.',
      ]),
    );
    const rejected = run.outcome.requests.map((each) =>
      each.request.kind === 'pay-order'
        ? { ...each, reply: { kind: 'rejected', reason: 'No.' } as const }
        : each,
    );
    expect(findInvariantViolations({ ...run, outcome: { ...run.outcome, requests: rejected } })).toContain(
      '“pay 1” was rejected for ana, but took effect anyway.',
    );
  });
});
