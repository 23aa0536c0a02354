import { ExpandableArrayBuffer, type DirectBuffer, type MutableDirectBuffer } from '../buffer.ts';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  type ClientSession,
  type Cluster,
  type ExclusivePublication,
  type Image,
} from '../service.ts';

/** Writes a message that consists of longs. @returns its length in bytes */
export function putLongs(buffer: MutableDirectBuffer, longs: readonly number[]): number {
  longs.forEach((long, index) => buffer.putLong(8 * index, long));
  return 8 * longs.length;
}

/** Reads as many complete longs as fit in `length`. */
export const readLongs = (buffer: DirectBuffer, offset: number, length: number): number[] =>
  Array.from({ length: length >> 3 }, (_, index) => buffer.getLong(offset + 8 * index));

/** Retries an offer under back pressure, and gives up after `maxAttempts`. */
function retryOffer({ idleStrategy }: Cluster, offer: () => number, maxAttempts: number): void {
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    const result = offer();
    if (result !== BACK_PRESSURED && result !== ADMIN_ACTION) return;
    idleStrategy.idle();
  }
}

/**
 * Drops the message after three attempts, so that a client that has stopped reading can't block the others.
 *
 * @param lastByte follows the longs
 */
export function sendLongs(
  cluster: Cluster,
  session: ClientSession,
  longs: readonly number[],
  lastByte?: number,
): void {
  const buffer = new ExpandableArrayBuffer();
  let length = putLongs(buffer, longs);
  if (lastByte !== undefined) buffer.putByte(length++, lastByte);
  retryOffer(cluster, () => session.offer(buffer, 0, length), 3);
}

/** Writes one message of a snapshot. It retries without a limit, because the snapshot must be complete. */
export function saveLongs(cluster: Cluster, snapshot: ExclusivePublication, longs: readonly number[]): void {
  const buffer = new ExpandableArrayBuffer();
  const length = putLongs(buffer, longs);
  retryOffer(cluster, () => snapshot.offer(buffer, 0, length), Infinity);
}

/** The messages of a snapshot, or none if there is no snapshot. */
export function loadLongs(snapshot: Image | null): number[][] {
  const messages: number[][] = [];
  snapshot?.poll((buffer, offset, length) => messages.push(readLongs(buffer, offset, length)), Infinity);
  return messages;
}
