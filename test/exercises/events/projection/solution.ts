/**
 * The shop's dashboard shows revenue by city, from a read model with one row
 * per city. Last night, that read model was rebuilt from the events. Now
 * Berlin's March revenue is in Bonn, and the Berlin team has lost its bonus.
 * Fix the projection. You can add and remove fields.
 *
 * ```text
 * Ana registers in Berlin, pays 4000, moves to Bonn, and pays 1500
 *   → revenue has 4000 for Berlin and 1500 for Bonn, also after a rebuild
 * ```
 *
 * - A payment counts for the city where its user lived when they paid.
 * - A refund comes out of the city for which its order was counted. It can be
 *   for a part of the order, and it can come any time later.
 * - The rows are the same whenever the events are applied. The projection can
 *   lag behind, and a rebuild replays all events into a new instance.
 */

export type ShopEvent =
  | { type: 'UserRegistered'; user: string; city: string }
  | { type: 'UserMoved'; user: string; city: string }
  | { type: 'OrderPaid'; user: string; orderId: number; cents: number }
  | { type: 'OrderRefunded'; user: string; orderId: number; cents: number };

/** The write model. */
export interface UserService {
  getCity(user: string): string;
}

export class RevenueByCity {
  /** City → cents. The dashboard's query reads one row of this. */
  revenue = new Map<string, number>();
  // BEGIN SOLUTION: add the fields that you need
  // GIVEN
  // No query reads these. They hold what later events don't repeat.
  private cityOfUser = new Map<string, string>();
  private cityOfOrder = new Map<number, string>();
  // END SOLUTION

  /** Gets each event once, in order. An order is paid only once. */
  apply(event: ShopEvent): void {
    // BEGIN SOLUTION: update the rows
    // A redelivered event would count twice. If you store the rows, save all
    // three maps and a checkpoint in one transaction, and roll it back if
    // another instance has moved the checkpoint.
    if (event.type === 'OrderPaid') {
      // The write model knows only today's city, which may be another one.
      const city = this.cityOfUser.get(event.user)!;
      this.cityOfOrder.set(event.orderId, city);
      this.add(city, event.cents);
    } else if (event.type === 'OrderRefunded') {
      this.add(this.cityOfOrder.get(event.orderId)!, -event.cents);
    } else {
      this.cityOfUser.set(event.user, event.city);
    }
    // END SOLUTION
  }

  private add(city: string, cents: number): void {
    this.revenue.set(city, (this.revenue.get(city) ?? 0) + cents);
  }
}
