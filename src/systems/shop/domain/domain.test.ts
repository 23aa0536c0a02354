import { describe, expect, it } from 'vitest';
import { fold, tryDecide, type Decider } from '../../events/decider.ts';
import type { DomainEvent } from '../../events/event.ts';
import { invoiceDecider } from './invoices.ts';
import { orderDecider, type Customer, type OrderCommand, type OrderEvent } from './orders.ts';
import { shipmentDecider } from './shipments.ts';
import { userDecider, type UserEvent } from './users.ts';

const given = <State, Command, Event extends DomainEvent>(
  decider: Decider<State, Command, Event>,
  ...history: readonly Event[]
) => ({
  when(command: Command) {
    const decision = tryDecide(decider, fold(decider, history), command);
    return {
      then: (...events: readonly Event[]) => expect(decision).toEqual({ kind: decision.kind, events }),
      thenRejected: () => (decision.kind === 'rejected' ? decision.reason : undefined),
    };
  },
});

const created: UserEvent = { type: 'UserCreated', data: { user: 'ana', address: 'Berlin', country: 'DE' } };
const deleted: UserEvent = { type: 'UserDeleted', data: { user: 'ana', by: 'an administrator' } };
const create = { kind: 'create-user', user: 'ana', address: 'Berlin', country: 'DE' } as const;

describe('users', () => {
  it('are created, moved and deleted, and the event names the cause of the deletion', () => {
    given(userDecider).when(create).then(created);
    given(userDecider, created)
      .when({ kind: 'move-user', user: 'ana', address: 'Bonn' })
      .then({ type: 'UserMoved', data: { user: 'ana', address: 'Bonn' } });
    given(userDecider, created)
      .when({ kind: 'delete-user', user: 'ana', by: 'an administrator' })
      .then(deleted);
  });

  it('record no event when a user moves to the same address', () => {
    given(userDecider, created).when({ kind: 'move-user', user: 'ana', address: 'Berlin' }).then();
  });

  it('reject a name that is taken, and commands for unknown or deleted users', () => {
    const bonn = { kind: 'move-user', user: 'ana', address: 'Bonn' } as const;
    expect(given(userDecider, created).when(create).thenRejected()).toBe('The name ana is taken.');
    expect(given(userDecider, created, deleted).when(create).thenRejected()).toBe('The name ana is taken.');
    expect(given(userDecider).when(bonn).thenRejected()).toBe('There is no user ana.');
    expect(given(userDecider, created, deleted).when(bonn).thenRejected()).toBe('There is no user ana.');
  });
});

describe('orders', () => {
  const berlin: Customer = { kind: 'active', address: 'Berlin', country: 'DE' };
  const lamp = { order: 7, item: 'lamp', cents: 10_000, user: 'ana' };
  const place = (customer: Customer): OrderCommand => ({ kind: 'place-order', ...lamp, customer });
  const pay: OrderCommand = { kind: 'pay-order', order: 7 };
  const placed: OrderEvent = { type: 'OrderPlaced', data: { ...lamp, total: 10_000 } };
  const paid: OrderEvent = {
    type: 'OrderPaid',
    data: { order: 7, item: 'lamp', total: 10_000, user: 'ana' },
  };
  const shipped: OrderEvent = { type: 'OrderShipped', data: { order: 7, address: 'Berlin' } };

  it('get 10 % off above 100.00 under release 1, and from 100.00 under release 2', () => {
    given(orderDecider(1)).when(place(berlin)).then(placed);
    given(orderDecider(2))
      .when(place(berlin))
      .then({ type: 'OrderPlaced', data: { ...lamp, total: 9_000 } });
  });

  it('keep their total when a new release is deployed', () => {
    given(orderDecider(2), placed).when(pay).then(paid);
  });

  it('cannot be paid if they are unknown or already paid, and cannot have a number that is taken', () => {
    const first = orderDecider(1);
    expect(given(first).when(pay).thenRejected()).toBe('There is no order 7.');
    expect(given(first, placed, paid).when(pay).thenRejected()).toBe('Order 7 is already paid.');
    expect(given(first, placed).when(place(berlin)).thenRejected()).toBe('Order 7 already exists.');
  });

  it('reject a customer who is unknown or deleted', () => {
    for (const nobody of [{ kind: 'unknown' }, { ...berlin, kind: 'deleted' }] as const)
      expect(given(orderDecider(1)).when(place(nobody)).thenRejected()).toBe('There is no user ana.');
  });

  it('record a report once, even if the report before it is missing', () => {
    const report: OrderCommand = { kind: 'note-shipped', order: 7, address: 'Berlin' };
    given(orderDecider(1), placed, paid).when(report).then(shipped);
    given(orderDecider(1), placed, paid, shipped).when(report).then();
    given(orderDecider(1), placed, paid, shipped).when({ kind: 'note-shipping', order: 7 }).then();
  });
});

describe('shipments and invoices', () => {
  it('are started once and sent once, however often they are requested', () => {
    const lamp = { order: 7, item: 'lamp', user: 'ana' };
    const started = { type: 'PackingStarted', data: lamp } as const;
    const sent = { type: 'ParcelSent', data: { order: 7, address: 'Bonn' } } as const;
    given(shipmentDecider)
      .when({ kind: 'pack', ...lamp })
      .then(started);
    given(shipmentDecider, started)
      .when({ kind: 'pack', ...lamp })
      .then();
    given(shipmentDecider, started).when({ kind: 'send-parcel', order: 7, address: 'Bonn' }).then(sent);
    given(shipmentDecider, started, sent).when({ kind: 'send-parcel', order: 7, address: 'Berlin' }).then();
  });

  it('charge the total with the tax rate of the day', () => {
    given(invoiceDecider, { type: 'InvoiceOpened', data: { order: 7, user: 'ana', total: 10_000 } })
      .when({ kind: 'send-invoice', order: 7, percent: 19 })
      .then({ type: 'InvoiceSent', data: { order: 7, percent: 19, total: 10_000, tax: 1_900 } });
  });
});
