/**
 * Ana moves from Berlin to Kiel and then pays for a lamp, but the event about
 * her move is delayed. Shipping can't query the user service, and the lamp
 * must not go to Berlin. Write `onEvent`, and add the fields that it needs.
 *
 * ```text
 * UserMoved to Berlin (version 1), OrderPaid (userVersion 2) → nothing yet
 * UserMoved to Kiel (version 2)          → warehouse.ship(orderId, 'Kiel')
 * ```
 *
 * - Ship each order once, to the newest address that you've received. Events
 *   about a user can arrive in any order, and more than once.
 * - Hold an order only while the copy is stale. That's until you've received
 *   its `userVersion` of that user, or a higher one.
 * - Refund the order instead if its user is deleted. A deletion is always the
 *   user's highest version.
 */

export type ShopEvent =
  // A user's first address is a `UserMoved` too, with version 1.
  | { type: 'UserMoved'; userId: string; version: number; address: string }
  | { type: 'UserDeleted'; userId: string; version: number }
  | OrderPaid;

/** This event arrives exactly once for each order. */
export interface OrderPaid {
  type: 'OrderPaid';
  orderId: number;
  userId: string;
  userVersion: number; // 1 or higher
}

export interface Warehouse {
  ship(orderId: number, address: string): void;
  refund(orderId: number): void;
}

export class Shipping {
  private warehouse: Warehouse;
  // BEGIN SOLUTION: add the fields that you need
  // GIVEN
  // Nothing crashes in this exercise. A real service persists both fields.
  // A tombstone has null as its address.
  private users = new Map<
    string,
    { version: number; address: string | null }
  >();
  private waiting: OrderPaid[] = [];
  // END SOLUTION

  constructor(warehouse: Warehouse) {
    this.warehouse = warehouse;
  }

  onEvent(event: ShopEvent): void {
    // BEGIN SOLUTION: update the copy, and ship or refund the orders that can go
    if (event.type === 'OrderPaid') {
      if (!this.tryToFinish(event)) this.waiting.push(event);
      return;
    }
    const knownVersion = this.users.get(event.userId)?.version ?? 0;
    if (event.version <= knownVersion) return;
    const address = event.type === 'UserMoved' ? event.address : null;
    this.users.set(event.userId, { version: event.version, address });
    this.waiting = this.waiting.filter((order) => !this.tryToFinish(order));
    // END SOLUTION
  }
  // BEGIN SOLUTION: add the methods that you need
  // GIVEN

  /** Ships or refunds the order, or returns false if the copy is stale. */
  private tryToFinish(order: OrderPaid): boolean {
    const copy = this.users.get(order.userId);
    if (!copy || copy.version < order.userVersion) return false;
    if (copy.address === null) this.warehouse.refund(order.orderId);
    else this.warehouse.ship(order.orderId, copy.address);
    return true;
  }
  // END SOLUTION
}
