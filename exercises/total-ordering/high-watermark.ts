/**
 * The leader, b1, stores an €80 withdrawal, and a consumer reads it and pays
 * out. Then b1 crashes, and the new leader has no such record. Finish the
 * partition leader, so that consumers read only below the high watermark.
 *
 * ```text
 * b1 has 6 records. b2 fetches from offset 5, and b3 from offset 4.
 * read(2) → the records at offsets 2 and 3
 * ```
 *
 * - Consumers can read exactly the records that every in-sync replica has. A
 *   follower that hasn't fetched yet has none.
 * - Only the current in-sync replicas count. A follower that has been removed
 *   keeps fetching, and can be added again.
 * - Nothing new becomes readable while the ISR is too small. It needs at least
 *   `MIN_INSYNC_REPLICAS` brokers, counting the leader.
 * - A readable record stays readable. That holds even if the ISR shrinks, or a
 *   follower is a little behind when it's added.
 */
// Lesson: docs/02-total-ordering/05-kafka-durability/index.mdx
import { unfinished } from '#course/unfinished';

const LEADER = 'b1';
const MIN_INSYNC_REPLICAS = 2;

export class PartitionLeader {
  private log: string[] = []; // a record's index is its offset
  private isr = [LEADER, 'b2', 'b3'];
  // What else the leader has to remember:

  append(record: string): void {
    this.log.push(record);
  }

  /** A follower requests the records from `offset` onward. */
  onFollowerFetch(follower: string, offset: number): void {
    unfinished('record what the follower has');
  }

  /** The in-sync replicas have changed. They always include the leader. */
  onIsrChange(isr: string[]): void {
    unfinished('switch to the new in-sync replicas');
  }

  /** Returns the records that a consumer can read, from `offset` onward. */
  read(offset: number): string[] {
    unfinished('return the records below the high watermark');
  }
}
