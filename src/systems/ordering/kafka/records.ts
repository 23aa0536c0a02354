import type { ClientRequest } from '../request.ts';

/** A record in the log of a partition. Its offset is its index in the list. */
export interface LogRecord {
  readonly key: string;
  /** The request of a client, so that a consumer can distinguish two requests from one that was sent twice. */
  readonly value: ClientRequest<string>;
  /** The leader epoch in which it was appended. */
  readonly leaderEpoch: number;
  /** `null` for a producer that is not idempotent. */
  readonly producer: ProducerIdAndSequence | null;
}

/**
 * Identifies a record of an idempotent producer, for deduplication. The ID is new in each producer session.
 */
export interface ProducerIdAndSequence {
  readonly id: string;
  /** Counts this producer's records in this partition, from 0. */
  readonly sequence: number;
}

/**
 * How many of a producer's latest records in a partition the leader checks for duplicates. This is why a
 * producer can have at most five requests in flight.
 */
export const dedupWindowSize = 5;

/**
 * The offset at which a leader stores a record with this sequence number: the old one if it is a duplicate, and otherwise the end of the log. Null if the
 * producer has skipped a number. The leader knows producers only from its log, so a new leader has the same knowledge.
 */
export function deduplicatedOffset(
  records: readonly LogRecord[],
  incoming: ProducerIdAndSequence | null,
): number | null {
  if (incoming === null) return records.length;
  const recent = records
    .flatMap(({ producer }, offset) => (producer?.id === incoming.id ? [{ ...producer, offset }] : []))
    .slice(-dedupWindowSize);
  const duplicate = recent.find(({ sequence }) => sequence === incoming.sequence);
  if (duplicate) return duplicate.offset;
  const last = recent.at(-1);
  // If the log has no records of this producer, any number is accepted.
  return last === undefined || incoming.sequence === last.sequence + 1 ? records.length : null;
}

/**
 * The largest leader epoch in the log that isn't larger than the given one, and the offset after its last
 * record. The epoch is -1 if there is none. A follower uses its leader's result to find where their logs
 * diverge (Kafka's KIP-101).
 */
export function endOfEpoch(
  records: readonly LogRecord[],
  leaderEpoch: number,
): { readonly epoch: number; readonly end: number } {
  for (let offset = records.length - 1; offset >= 0; offset--) {
    const { leaderEpoch: epoch } = records[offset]!;
    if (epoch <= leaderEpoch) return { epoch, end: offset + 1 };
  }
  return { epoch: -1, end: 0 };
}
