import type { ShopArchitecture } from './architecture.ts';
import { busArchitecture } from './bus-architecture.ts';

/**
 * Event notification. Users and orders **store** rows, which are overwritten. No other service **derives**
 * anything from them. An event says only what happened, and a service that needs a row queries its owner.
 */
export const notification: ShopArchitecture = busArchitecture({
  name: 'notification',
  events: 'thin',
  subscribers: { orders: ['OrderShipped'], shipping: ['OrderPaid'], invoicing: ['OrderPaid'] },
});
