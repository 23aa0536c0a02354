import { ExpandableArrayBuffer, type MutableDirectBuffer } from '../buffer.ts';
import { ADMIN_ACTION, BACK_PRESSURED, type ClientSession, type Cluster } from '../service.ts';

/** Writes a message that consists of longs. @returns its length in bytes */
export function putLongs(buffer: MutableDirectBuffer, longs: readonly number[]): number {
  longs.forEach((long, at) => buffer.putLong(8 * at, long));
  return 8 * longs.length;
}

/** Drops the message after three attempts, so that a client that has stopped reading can't block the others. */
export function sendLongs(cluster: Cluster, session: ClientSession, longs: readonly number[]): void {
  const buffer = new ExpandableArrayBuffer();
  const length = putLongs(buffer, longs);
  for (let attempt = 1; attempt <= 3; attempt++) {
    const result = session.offer(buffer, 0, length);
    if (result !== BACK_PRESSURED && result !== ADMIN_ACTION) return;
    cluster.idleStrategy.idle();
  }
}
