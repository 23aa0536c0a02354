/**
 * Ana paid for a lamp, and shipping crashed halfway through her order. It was
 * back a second later, but her lamp never came. Fix `onOrderPaid`.
 *
 * ```text
 * OrderPaid for order 7, a crash, a restart
 *   → one shipment, and at least one { type: 'OrderShipped', orderId: 7 }
 * ```
 *
 * - Ship each order once, and acknowledge each delivery. The bus redelivers an
 *   event until you acknowledge it, and sometimes even after that.
 * - Announce every shipment after it's saved. Invoicing bills the customer when
 *   it receives `OrderShipped`, and it ignores duplicates.
 * - Keep both guarantees through a crash after any call. Only the store and the
 *   bus remember anything. A call can also throw: let the error propagate.
 */

export interface OrderEvent {
  type: 'OrderPaid' | 'OrderShipped';
  orderId: number;
}

export interface Store {
  hasShipment(orderId: number): Promise<boolean>;
  /** The warehouse sends one parcel each time that you call this. */
  insertShipment(orderId: number): Promise<void>;
}

export interface Bus {
  publish(event: OrderEvent): Promise<void>;
  acknowledge(event: OrderEvent): Promise<void>;
}

export class OrderShipping {
  private store: Store;
  private bus: Bus;

  constructor(store: Store, bus: Bus) {
    this.store = store;
    this.bus = bus;
  }

  /** The bus calls this for one delivery at a time. */
  async onOrderPaid(event: OrderEvent): Promise<void> {
    // BEGIN SOLUTION: ship the order once, announce it, and acknowledge the event
    const orderId = event.orderId;
    // Assumes one delivery at a time. Two instances could both pass this check,
    // and ship twice. They need an atomic insert-if-absent instead, such as an
    // insert with a unique constraint on the order ID.
    if (!(await this.store.hasShipment(orderId))) {
      await this.store.insertShipment(orderId);
    }
    // Also for a duplicate: the first attempt might have crashed right here.
    await this.bus.publish({ type: 'OrderShipped', orderId });
    // Last, because this ends the redeliveries that make up for a crash.
    await this.bus.acknowledge(event);
    // END SOLUTION
  }
}
