/**
 * Implement the partition leaders of a Kafka-style topic. A topic consists of
 * partitions, and each partition is a separate log.
 *
 * - Records with the same key go to the same partition.
 * - A partition stores its records unchanged, in arrival order. A record's
 *   offset is its position in the partition, counted from 0.
 * - Deduplicate retries from an idempotent producer. It tags each record with
 *   its producer ID and a sequence number, which counts 0, 1, 2 and so on in
 *   each partition. If the partition already has that ID and sequence number,
 *   don't store the record, and return the original offset. Reject a record
 *   that skips a sequence number. Neither case changes the topic. Always store
 *   a record that has no `producer` field. Unlike Kafka, recognize a retry of
 *   any record, however old.
 * - A fetch tells the leader what the follower has. A follower that fetches
 *   from offset 3 has all records below 3, so 3 is its log end offset: the
 *   offset of the next record that it will store. Track this for every
 *   follower, in sync or not.
 * - The high watermark is the smallest log end offset among the in-sync
 *   replicas, including the leader. It never decreases. It can advance after a
 *   fetch, or after an append if the leader is the only in-sync replica.
 * - A consumer sees only the records below the high watermark.
 * - Don't mutate the topic or partition that you're given. Return new ones.
 */
// Lesson: docs/02-total-ordering/05-kafka-durability/index.mdx
import { unfinished } from '#course/unfinished';

export interface LogRecord {
  readonly key: string;
  readonly value: string;
  /** Producer ID and sequence number. Absent if the producer is not idempotent. */
  readonly producer?: { readonly id: number; readonly sequence: number };
}

export interface Partition {
  readonly leader: string;
  /** The in-sync replicas, the leader included. */
  readonly isr: readonly string[];
  /** Follower → its log end offset. A follower that is missing here has 0. */
  readonly followers: Readonly<Record<string, number>>;
  /** The records that the leader has. The index is the offset. */
  readonly records: readonly LogRecord[];
  readonly highWatermark: number;
}

export type Topic = readonly Partition[];

export interface Appended {
  readonly topic: Topic;
  readonly partition: number;
  readonly outcome: 'appended' | 'duplicate' | 'out-of-order-sequence';
  /** The offset of the record. Absent if the record was rejected. */
  readonly offset?: number;
}

/**
 * Given: returns a number from -2^31 to 2^31 - 1, the same for a key on every
 * machine.
 */
export function hash(key: string): number {
  let bits = 0x811c9dc5 | 0;
  for (let i = 0; i < key.length; i++) {
    bits = Math.imul(bits ^ key.charCodeAt(i), 0x01000193);
  }
  return bits;
}

/**
 * Returns the partition of a key, from 0. As in Kafka, clear the sign bit of
 * the hash (`& 0x7fffffff`), divide by the number of partitions, and take the
 * remainder.
 */
export function partitionFor(key: string, partitions: number): number {
  unfinished('clear the sign bit of the hash, and take the remainder');
}

/** A producer sends a record to the leader of its key's partition. */
export function append(topic: Topic, record: LogRecord): Appended {
  unfinished('store the record, unless it is a duplicate or skips a number');
}

/** Returns the new high watermark. `partition.highWatermark` is the old one. */
export function highWatermark(partition: Partition): number {
  unfinished('take the smallest log end offset of the in-sync replicas, but never go back');
}

/**
 * Handles a follower's fetch request for the records from `offset` onward.
 * Returns the updated partition.
 */
export function onFollowerFetch(
  partition: Partition,
  follower: string,
  offset: number,
): Partition {
  unfinished('store what the follower has, and move the high watermark');
}

/** Returns up to `max` records for a consumer, starting at `offset`. */
export function read(
  partition: Partition,
  offset: number,
  max: number,
): readonly LogRecord[] {
  unfinished('return the records from the offset on that consumers may see');
}
