/**
 * The bank has replaced polling with a relay that reads the write-ahead log. It
 * worked for weeks. Then the relay restarted, and Ana's lamp was never shipped,
 * although her payment had committed. Fix `CdcRelay`.
 *
 * ```text
 * 1: transaction 1 writes 'Ana paid'    3: transaction 2 commits
 * 2: transaction 2 writes 'Ben paid'    4: transaction 1 commits
 *   → publishes 'Ben paid', and then 'Ana paid'
 * ```
 *
 * - Publish the committed rows of the `outbox` table, in commit order. The rows
 *   of one transaction must arrive in the order in which it wrote them.
 * - Lose no event in a crash. The relay can crash after any call, and an error
 *   restarts it too. Consumers ignore events that they've already received.
 * - Don't let the log fill the disk. Transactions can overlap all day, but as
 *   long as each ends within ten entries, the database must retain fewer than 100.
 */
// Lesson: docs/06-beyond-the-log/02-change-data-capture/index.mdx

export interface Write {
  type: 'write';
  position: number; // 1 for the first entry of the log
  txId: number;
  table: string;
  row: string;
}

export interface TransactionEnd {
  type: 'commit' | 'rollback';
  position: number;
  txId: number;
}

export interface ReplicationSlot {
  /**
   * The database deletes its log up to and including this position, which is 0
   * at first. After a restart, the relay receives the entries that follow it.
   */
  saveCheckpoint(position: number): Promise<void>;
}

export interface Broker {
  publish(event: string): Promise<void>;
}

export class CdcRelay {
  private slot: ReplicationSlot;
  private broker: Broker;
  private buffered: Write[] = [];

  constructor(slot: ReplicationSlot, broker: Broker) {
    this.slot = slot;
    this.broker = broker;
  }

  /** Receives the entries of the log in order, one at a time. */
  async onEntry(entry: Write | TransactionEnd): Promise<void> {
    if (entry.type === 'write') {
      if (entry.table === 'outbox') this.buffered.push(entry);
      return;
    }

    const writes = this.buffered.filter(({ txId }) => txId === entry.txId);
    this.buffered = this.buffered.filter(({ txId }) => txId !== entry.txId);
    if (entry.type === 'commit') {
      for (const write of writes) await this.broker.publish(write.row);
    }
    await this.slot.saveCheckpoint(entry.position);
  }
}
