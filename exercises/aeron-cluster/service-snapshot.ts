/**
 * Ana reserves the last seat and never pays. The cluster restarts, and the seat
 * must still be released for Ben. Write the box office's snapshot, and load it.
 * Start it with `SNAPSHOT_VERSION`, as a long. The rest of the format is yours.
 *
 * ```text
 * snapshot   0 seats left, and Ana's reservation 7 holds 1 seat
 * restart    timer 7 fires, so 1 seat is left, and Ben gets reservation 8
 * ```
 *
 * - A restart restores all of the state. There can be thousands of
 *   reservations, and a message over 1,376 bytes arrives in several fragments.
 * - Back-pressure loses nothing. Idle between attempts, for as long as it
 *   takes. If `offer` fails for any other reason, throw an error.
 * - A truncated snapshot doesn't load. If its end is missing, throw an error.
 * - A snapshot with another version doesn't load. Throw an error then, too.
 *
 * Write with `publication.offer(buffer, 0, length)`. Read with
 * `image.poll((buffer, offset, length) => { … }, 10)` until
 * `image.isEndOfStream` is true. It calls your function once per fragment, up
 * to 10 times, and reuses the buffer. Idle with
 * `this.cluster.idleStrategy.idle()`: the base class declares `cluster`.
 */
// Lesson: docs/04-aeron-cluster/05-snapshots-and-recovery/index.mdx
import { unfinished } from '#course/unfinished';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  ExpandableArrayBuffer,
  type Cluster,
  type ExclusivePublication,
  type Image,
} from '#course/aeron';
import { AbstractBoxOffice } from '#course/aeron-services';

export const SNAPSHOT_VERSION = 2;

interface Reservation {
  customerId: number;
  seats: number;
}

/** The base class handles the requests and the timers, using these fields. */
export class BoxOfficeService extends AbstractBoxOffice {
  // All numbers are longs.
  seatsLeft = 100;
  nextReservationId = 1;
  /** The unpaid reservations, by ID. Each has a timer with the same ID. */
  reservations = new Map<number, Reservation>();

  onStart(cluster: Cluster, snapshotImage: Image | null): void {
    this.cluster = cluster;
    if (snapshotImage !== null) this.loadSnapshot(snapshotImage);
  }

  onTakeSnapshot(publication: ExclusivePublication): void {
    unfinished('write the version and the state');
  }

  private loadSnapshot(image: Image): void {
    unfinished('restore the state, or throw an error');
  }
}
