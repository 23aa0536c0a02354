/**
 * Ana buys a lamp in March, and the shop restarts in July. `Checkout` has never
 * been through a restart. Write `recover`, and then fix what it exposes.
 *
 * ```text
 * placeOrder({ id: '9e37', customer: 'Ana', cents: 4760 }), a restart
 *   → after recover(), the ledger says 4760, and Ana was charged once
 * ```
 *
 * - Rebuild the ledger from the command log. `recover` runs at every start,
 *   before any order. Only the store and the bank survive a restart.
 * - Charge each logged order exactly once. Months can pass between an order and
 *   a restart, but the bank remembers an idempotency key for only 24 hours.
 * - Survive a crash after any call, even in `recover`. After a crash, the shop
 *   is always back within an hour.
 *
 * Orders arrive one at a time, and no call throws.
 */

export interface Charge {
  customer: string;
  cents: number;
}

export interface Order extends Charge {
  id: string; // chosen by the client, and never repeated in the log
}

export interface Entry extends Order {
  position: number; // 1 for the first entry
}

export interface Store {
  append(order: Order): Promise<Entry>;
  readLog(): Promise<Entry[]>;
  readCheckpoint(): Promise<number>; // 0 until you write one
  writeCheckpoint(position: number): Promise<void>;
}

export interface Bank {
  /** The key is optional. If the bank remembers it, this does nothing. */
  charge(charge: Charge, idempotencyKey?: string): Promise<void>;
}

export class Checkout {
  ledger = new Map<string, number>(); // customer → cents spent
  private store: Store;
  private bank: Bank;

  constructor(store: Store, bank: Bank) {
    this.store = store;
    this.bank = bank;
  }

  async placeOrder(order: Order): Promise<void> {
    await this.execute(await this.store.append(order));
  }

  async recover(): Promise<void> {
    // BEGIN SOLUTION: rebuild the ledger from the log
    for (const entry of await this.store.readLog()) await this.execute(entry);
    // END SOLUTION
  }

  private async execute(entry: Entry): Promise<void> {
    // BEGIN SOLUTION: charge exactly once
    const spent = this.ledger.get(entry.customer) ?? 0;
    this.ledger.set(entry.customer, spent + entry.cents);
    // The checkpoint suppresses old charges, whose keys have expired.
    if (entry.position <= (await this.store.readCheckpoint())) return;
    await this.bank.charge(
      { customer: entry.customer, cents: entry.cents },
      // The key protects a recent charge, whose outcome is unknown.
      'order-' + entry.id,
    );
    // Assumes that all earlier orders have been charged. If a charge throws or
    // orders overlap, this can skip one, which is then never charged. A real
    // shop retries a charge until it has an outcome, before it starts the next.
    await this.store.writeCheckpoint(entry.position);
    // END SOLUTION
  }
}
