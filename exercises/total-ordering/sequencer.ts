/**
 * Implement a sequencer: the one process that gives every request a sequence
 * number. Receivers apply requests in sequence order, so they all apply the
 * same requests in the same order.
 *
 * - Sequence numbers are 1, 2, 3 and so on, across all clients. No number is
 *   skipped, and no two requests share one.
 * - A retried request keeps its sequence number. Two requests are the same if
 *   they have the same client and the same ID. Publish the original entry
 *   again, and don't persist it again. A retry can arrive after any number of
 *   other requests.
 * - Persist an entry before you publish it. The process can crash between any
 *   two effects, and a published entry can't be taken back.
 * - After a restart, continue after the last sequence number in the journal
 *   (the log on disk), and keep all of its entries. The oldest entries can have
 *   been deleted from the journal, but never the last one.
 * - When a receiver requests missing entries, publish the ones that the
 *   sequencer has again, in order.
 * - Don't mutate the sequencer that you're given. Return a new one.
 */
// Lesson: docs/02-total-ordering/03-sequencer-failover/index.mdx
import { unfinished } from '#course/unfinished';

export interface Request {
  readonly client: string;
  /** The request ID. Each client numbers its own requests. */
  readonly id: number;
  readonly command: string;
}

/** A request with its sequence number. */
export interface Entry extends Request {
  readonly sequence: number;
}

export interface Sequencer {
  /** The sequence number for the next new request. */
  readonly next: number;
  /** Every entry so far, in order. */
  readonly entries: readonly Entry[];
}

/** Write an entry to the journal, or send it to all receivers. */
export type Effect =
  | { readonly kind: 'persist'; readonly entry: Entry }
  | { readonly kind: 'publish'; readonly entry: Entry };

export const newSequencer: Sequencer = { next: 1, entries: [] };

/** Handles a client's request, which can be a retry. */
export function onRequest(
  sequencer: Sequencer,
  request: Request,
): { readonly sequencer: Sequencer; readonly effects: readonly Effect[] } {
  unfinished('number a new request, and republish the entry of a retried one');
}

/** Handles a retransmission request for `from` to `to`, inclusive. */
export function onMissing(
  sequencer: Sequencer,
  from: number,
  to: number,
): readonly Effect[] {
  unfinished('publish the entries from `from` to `to` again');
}

/** Rebuilds the sequencer from its journal after a restart. */
export function restart(journal: readonly Entry[]): Sequencer {
  unfinished('keep all entries, and continue after the last one');
}
