/**
 * Ana pays Ben €20, this Kafka consumer crashes, and Ben ends up with €40. Fix
 * it. All calls are synchronous, as with JDBC, so you don't need `await`.
 *
 * ```text
 * offset 0: payment p1, Ben +2000     a crash, and a restart
 * offset 1: payment p1, Ben +2000     Ana's phone has sent it again
 *   → Ben has 2000 cents
 * ```
 *
 * - Apply each payment exactly once, even if you crash after any call. Only
 *   the database and Kafka's committed offsets survive.
 * - A retry has no effect. It's a new record with the same `paymentId`, and it
 *   can be in another partition.
 * - Reject a withdrawal that the balance doesn't cover. It stays rejected, even
 *   if a retry arrives after a deposit.
 * - Resume where the last consumer stopped. Unless it crashed, no record is
 *   read again after a restart or a rebalance.
 */

export interface PaymentRecord {
  partition: number;
  offset: number; // can have gaps
  paymentId: string;
  account: string;
  cents: number; // negative for a withdrawal
}

/** Outside a transaction, each write commits by itself. */
export interface Database {
  /** Commits all of the database writes in `work`, or none of them. */
  transaction(work: (tx: Database) => void): void;
  getBalance(account: string): number;
  credit(account: string, cents: number): void; // adds to the balance
  insertIfAbsent(paymentId: string): boolean; // false if it was already there
  getOffset(partition: number): number; // 0 until you save one
  saveOffset(partition: number, offset: number): void;
}

export interface Kafka {
  commitSync(partition: number, offset: number): void;
  seek(partition: number, offset: number): void; // deliver from this offset
}

export class PaymentConsumer {
  private db: Database;
  private kafka: Kafka;

  constructor(db: Database, kafka: Kafka) {
    this.db = db;
    this.kafka = kafka;
  }

  /**
   * Called at every start and rebalance. Kafka then delivers the partition's
   * records from its committed offset, unless you `seek` here.
   */
  onPartitionAssigned(partition: number): void {
    // BEGIN SOLUTION: resume where the last consumer stopped
    // This solution shows the lesson's alternative: the offset in the database.
    // The main recipe calls `commitSync` after the transaction instead, and
    // needs neither `saveOffset` nor `seek`.
    this.kafka.seek(partition, this.db.getOffset(partition));
    // END SOLUTION
  }

  onRecord(record: PaymentRecord): void {
    // BEGIN SOLUTION: apply the payment exactly once
    const { partition, offset, account, cents } = record;
    // The ID and the balance commit together, so a crash can't separate them.
    this.db.transaction((tx) => {
      // The ID comes first, so that a rejected payment is recorded too.
      const isNew = tx.insertIfAbsent(record.paymentId);
      // If two consumers can debit one account, both can pass this check and
      // overdraw it. In SQL, lock the row when you read it, with FOR UPDATE.
      if (isNew && tx.getBalance(account) + cents >= 0) {
        tx.credit(account, cents);
      }
      tx.saveOffset(partition, offset + 1);
    });
    // END SOLUTION
  }
}
