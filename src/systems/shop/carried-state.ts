import type { ShopArchitecture } from './architecture.ts';
import { busArchitecture } from './bus-architecture.ts';

const userEvents = ['UserCreated', 'UserMoved', 'UserDeleted'] as const;

/**
 * Event-carried state transfer. Users and orders **store** rows, which are overwritten. Every other service
 * **derives** copies from the events, which contain the whole row, and never queries the owner.
 */
export const carriedState: ShopArchitecture = busArchitecture({
  name: 'carried-state',
  events: 'fat',
  subscribers: {
    orders: [...userEvents, 'OrderShipped'],
    shipping: [...userEvents, 'OrderPaid'],
    invoicing: [...userEvents, 'TaxRateSet', 'OrderPaid'],
  },
});
