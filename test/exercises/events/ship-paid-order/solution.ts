/**
 * Ana pays for a lamp, and shipping receives an event with nothing but an order
 * ID. Write `onEvent`, which looks up the rest and sends her parcel.
 *
 * ```text
 * onEvent({ type: 'OrderPaid', orderId: 7 })
 *   → ships { orderId: 7, item: 'lamp', address: 'Berlin' }
 *   → publishes { type: 'OrderShipped', orderId: 7 }
 * ```
 *
 * - Ship an order when its `OrderPaid` arrives. You receive the other types of
 *   event too. For now, each arrives once, and nothing crashes.
 * - Never ship a canceled order, or to an old address. An event can arrive
 *   long after it was published.
 * - Publish `OrderShipped` only for a parcel that has left. Invoicing bills the
 *   customer when it sees that event. If a call throws, let it propagate.
 *
 * A `Promise` is like Java's `CompletableFuture`: `await` every call.
 */

export interface OrderEvent {
  type: 'OrderPlaced' | 'OrderPaid' | 'OrderCanceled' | 'OrderShipped';
  orderId: number;
}

export interface Order {
  status: 'placed' | 'paid' | 'canceled';
  userId: string;
  item: string;
}

export interface Shipment {
  orderId: number;
  item: string;
  address: string;
}

export interface Services {
  orders: { get(orderId: number): Promise<Order> };
  users: { get(userId: string): Promise<{ address: string }> };
  /** The warehouse sends one parcel for each shipment that you insert. */
  store: { insertShipment(shipment: Shipment): Promise<void> };
  bus: { publish(event: OrderEvent): Promise<void> };
}

export class OrderShipping {
  private services: Services;

  constructor(services: Services) {
    this.services = services;
  }

  async onEvent(event: OrderEvent): Promise<void> {
    const { orders, users, store, bus } = this.services;
    // BEGIN SOLUTION: look up the order and its user, ship it, and announce it
    if (event.type !== 'OrderPaid') return;
    const orderId = event.orderId;

    // The event says what happened. Only the owner knows what's true now.
    const order = await orders.get(orderId);
    if (order.status !== 'paid') return;
    const user = await users.get(order.userId);
    const address = user.address;

    // Assumes one delivery and no crash. A duplicate event ships a second
    // parcel, and a crash between these two calls leaves one unannounced. The
    // order can also still be canceled after the query above.
    await store.insertShipment({ orderId, item: order.item, address });
    await bus.publish({ type: 'OrderShipped', orderId });
    // END SOLUTION
  }
}
