import { describe, expect, it } from 'vitest';
import { carriedState } from './carried-state.ts';
import { notification } from './notification.ts';
import type { BusServiceState } from './bus-service.ts';
import { lastStateByNode } from './outcome/state-history.ts';
import { runShop } from './run.ts';
import type { ServiceNodeState } from './service-runtime.ts';
import { parseWorkload } from './workloads.ts';

describe.each([notification, carriedState])('The shop by $name', (shop) => {
  it('cannot tell who deleted a user, because the rows do not contain it', () => {
    const { deletions } = runShop(shop).outcome;
    expect(deletions).toEqual([
      { user: 'bob', by: 'herself', toldBy: [] },
      { user: 'cem', by: 'an administrator', toldBy: [] },
    ]);
  });

  it('has empty queues at the end', () => {
    const { outcome } = runShop(shop);
    const open = outcome.stores.flatMap(({ stores }) => stores.filter(({ kind }) => kind === 'queue'));
    expect(open.flatMap(({ rows }) => rows)).toEqual([]);
  });
});

const ordersDown = { kind: 'down', node: 'orders', from: 126, until: 700 } as const;
const paidAndDown = parseWorkload(
  [10, 'ana', 'create ana in Berlin, DE'],
  [60, 'ana', 'order 7: lamp for 40.00 by ana'],
  [100, 'ana', 'pay 7'],
);
const latency = {
  at: 0,
  intervention: { kind: 'network', faults: { latency: { kind: 'constant', ms: 10 } } },
} as const;

/** When the parcel leaves, if `orders` crashes right after it publishes the payment. */
const shippedAt = (shop: typeof notification) =>
  runShop(shop, { workload: paidAndDown, faults: [ordersDown], script: [latency] }).outcome.orders[0]!
    .parcels[0]!.at;

describe('Callbacks', () => {
  it('delay the parcel until the owner of the order is up again', () => {
    expect(shippedAt(notification)).toBeGreaterThan(ordersDown.until);
  });

  it('get the current address when the parcel leaves', () => {
    for (let seed = 1; seed <= 6; seed++)
      for (const { parcels } of runShop(notification, { seed }).outcome.orders)
        for (const { address, home } of parcels) expect(address).toBe(home);
  });
});

describe('Copies', () => {
  it('let the parcel leave while the owner of the order is down', () => {
    expect(shippedAt(carriedState)).toBe(130);
  });

  it('can send a parcel to an old address, and the outcome shows it', () => {
    const [order] = runShop(carriedState).outcome.orders;
    expect(order!.parcels).toMatchObject([{ order: 1, address: 'Berlin', home: 'Bonn' }]);
  });

  it('converge to the rows of their owners, in whatever order events arrive', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const faults = [
        { kind: 'network', loss: 0.2, duplication: 0.3, reordering: 0.5, until: 2000 },
      ] as const;
      const states = lastStateByNode(runShop(carriedState, { seed, faults }).trace);
      const { kept } = (states.get('users') as ServiceNodeState<BusServiceState>).state;
      for (const node of ['orders', 'shipping', 'invoicing']) {
        const { copies } = (states.get(node) as ServiceNodeState<BusServiceState>).state.kept;
        for (const [name, row] of Object.entries(kept.rows)) expect(copies[`user ${name}`]?.row).toEqual(row);
      }
    }
  });

  it('need fewer messages for a paid order than callbacks', () => {
    const messages = (shop: typeof notification) => runShop(shop).outcome.messagesPerPaidOrder!;
    expect(messages(carriedState)).toBeLessThan(messages(notification));
  });
});
