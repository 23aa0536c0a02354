import { expect, it } from 'vitest';
import { append } from '../../sim/index.ts';
import { busService } from './bus-service.ts';

it('acts once on an event that the bus delivers twice', () => {
  const shipping = busService('shipping', 'thin', {
    onOrderPaid: () => append('parcels', { order: 7 }),
  });
  const event = { type: 'OrderPaid', data: { rowKey: 'order 7' } } as const;
  const delivery = { kind: 'event', delivery: 1, event, metadata: { id: 'ana/1.orders' } } as const;
  const once = shipping.receive!(shipping.open({}).state, delivery, 'bus').state;
  expect(once.tables.outbox).toHaveLength(1);
  expect(shipping.receive!(once, delivery, 'bus').state).toEqual(once);
});
