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
  // BEGIN SOLUTION: number a new request, and republish the entry of a retried one
  const { next, entries } = sequencer;
  const known = entries.find(
    ({ client, id }) => client === request.client && id === request.id,
  );
  if (known) {
    return { sequencer, effects: [{ kind: 'publish', entry: known }] };
  }
  const entry: Entry = { ...request, sequence: next };
  return {
    sequencer: { next: next + 1, entries: [...entries, entry] },
    // In the other order, a crash in between could give one number twice.
    effects: [
      { kind: 'persist', entry },
      { kind: 'publish', entry },
    ],
  };
  // END SOLUTION
}

/** Handles a retransmission request for `from` to `to`, inclusive. */
export function onMissing(
  sequencer: Sequencer,
  from: number,
  to: number,
): readonly Effect[] {
  // BEGIN SOLUTION: publish the entries from `from` to `to` again
  return sequencer.entries
    .filter(({ sequence }) => from <= sequence && sequence <= to)
    .map((entry) => ({ kind: 'publish', entry }));
  // END SOLUTION
}

/** Rebuilds the sequencer from its journal after a restart. */
export function restart(journal: readonly Entry[]): Sequencer {
  // BEGIN SOLUTION: keep all entries, and continue after the last one
  return { next: (journal.at(-1)?.sequence ?? 0) + 1, entries: journal };
  // END SOLUTION
}
