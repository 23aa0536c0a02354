import { describe, expect, it } from 'vitest';
import type { Time, Trace } from '../../../sim/index.ts';
import { commandSourcing } from '../command-sourcing.ts';
import type { EntitiesByKey } from '../command-sourcing/rules.ts';
import type { JournaledState } from '../command-sourcing/service.ts';
import { cqrs } from '../cqrs.ts';
import type { OrderState } from '../domain/orders.ts';
import type { User } from '../domain/users.ts';
import { eventSourcing } from '../event-sourcing.ts';
import type { EventSourcedState } from '../event-sourcing/service.ts';
import { lastStateByNode } from '../outcome/state-history.ts';
import { runShop, type ShopRun } from '../run.ts';
import type { ServiceNodeState } from '../service-runtime.ts';
import { allShops, shops } from '../shops.ts';
import { randomFaultScript } from '../testing.ts';
import { deployFix } from './deploy-fix.ts';
import { simulateProjectionFix } from './fix-projection.ts';
import { rebuild } from './rebuild-past-state.ts';
import { formatOrders, formatUsers } from './recorded-logs.ts';

/** The users and orders that their owners knew, from the trace. Null while one of the owners was down. */
function liveStateAt({ architecture, trace }: ShopRun, at: Time) {
  const states = lastStateByNode({ ...trace, events: trace.events.slice(0, eventsUpTo(trace, at)) });
  const [ofUsers, ofOrders] = [states.get('users'), states.get('orders')];
  if (!ofUsers || !ofOrders) return null;
  if (architecture.name === 'event-sourcing')
    return {
      users: formatUsers(Object.values((ofUsers as ServiceNodeState<EventSourcedState<User>>).state.states)),
      orders: formatOrders(
        Object.values((ofOrders as ServiceNodeState<EventSourcedState<OrderState>>).state.states),
      ),
    };
  return {
    users: formatUsers(
      Object.values((ofUsers as ServiceNodeState<JournaledState<EntitiesByKey<User>, unknown>>).state.state),
    ),
    orders: formatOrders(
      Object.values(
        (ofOrders as ServiceNodeState<JournaledState<EntitiesByKey<OrderState>, unknown>>).state.state,
      ),
    ),
  };
}

const eventsUpTo = ({ events }: Trace, at: Time): number => {
  const next = events.findIndex((event) => event.at > at);
  return next === -1 ? events.length : next;
};

describe.each([eventSourcing, commandSourcing])('the log of a shop by $name', (shop) => {
  it('gives every past state as it was', () => {
    const run = runShop(shop);
    for (let at = 0; at <= 1_600; at += 25)
      expect(rebuild(run, at), `${at} ms`).toMatchObject(liveStateAt(run, at)!);
  });

  it('does so after crashes and on a bad network, too', () => {
    const { nodes } = shop.system();
    for (let seed = 1; seed <= 5; seed++) {
      const run = runShop(shop, { seed, script: randomFaultScript(nodes, 1_500) });
      for (let at = 0; at <= 2_500; at += 100) {
        const known = liveStateAt(run, at);
        if (known) expect(rebuild(run, at), `seed ${seed}, ${at} ms`).toMatchObject(known);
      }
    }
  });
});

describe('a table whose rows are overwritten', () => {
  it.each(['notification', 'carried-state', 'cqrs'] as const)('cannot give a past state: %s', (name) => {
    expect(rebuild(runShop(shops[name]), 500)).toMatchObject({
      kind: 'impossible',
      reason: expect.stringContaining('500 ms') as string,
    });
  });
});

describe('a fix of the discount', () => {
  it('does not change the history of event sourcing, with or without a gate', () => {
    const run = runShop(eventSourcing);
    for (const gate of [true, false]) {
      const deployed = deployFix(run, { gate });
      if (deployed.kind !== 'replayed') throw new Error(deployed.reason);
      expect(deployed.history.length).toBeGreaterThan(10);
      expect([...deployed.history, ...deployed.orders].filter(({ differs }) => differs)).toEqual([]);
      expect(deployed.contradictions).toEqual([]);
    }
  });

  it('rewrites the history of command sourcing, and contradicts an invoice that was sent', () => {
    const deployed = deployFix(runShop(commandSourcing), { gate: false });
    if (deployed.kind !== 'replayed') throw new Error(deployed.reason);
    const changed = deployed.history.filter(({ differs }) => differs);
    expect(changed[0]).toMatchObject({
      before: expect.stringMatching(/place-order 2 → placed, 100\.00$/) as string,
      after: expect.stringMatching(/place-order 2 → placed, 90\.00$/) as string,
    });
    expect(changed.every(({ before }) => / 2 → /.test(before))).toBe(true);
    expect(deployed.orders.filter(({ differs }) => differs)).toHaveLength(1);
    expect(deployed.contradictions).toEqual(['Order 2 was invoiced at 100.00, but the replay says 90.00.']);
  });

  it('does not change that history when a gate selects the rules that were in force at the time', () => {
    const deployed = deployFix(runShop(commandSourcing), { gate: true });
    if (deployed.kind !== 'replayed') throw new Error(deployed.reason);
    expect([...deployed.history, ...deployed.orders].filter(({ differs }) => differs)).toEqual([]);
    expect(deployed.contradictions).toEqual([]);
  });

  it.each(['notification', 'carried-state', 'cqrs'] as const)('finds nothing to replay: %s', (name) => {
    expect(deployFix(runShop(shops[name]), { gate: false }).kind).toBe('nothing-to-replay');
  });
});

describe('a fix of a projection', () => {
  it.each([eventSourcing, cqrs])(
    'corrects later events when it continues, and all events when it rebuilds the view: $name',
    (shop) => {
      const result = simulateProjectionFix(runShop(shop), 935);
      if (result.kind !== 'fixed') throw new Error(result.reason);
      const names = (lines: readonly string[]) => lines.map((line) => line.split(':')[0]);
      expect(names(result.wrong)).toEqual(['ana', 'bob', 'cem']);
      expect(names(result.readOn)).toEqual(['ana', 'bob']);
      expect(result.rebuilt).toEqual(['ana: Bonn, DE']);
    },
  );

  it('has nothing to correct in a shop without projections', () => {
    for (const shop of allShops.filter(({ name }) => name !== 'event-sourcing' && name !== 'cqrs'))
      expect(simulateProjectionFix(runShop(shop), 935).kind).toBe('nothing-to-rebuild');
  });
});
