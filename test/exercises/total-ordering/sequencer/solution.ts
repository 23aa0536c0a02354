/**
 * Ben withdraws €80, and the sequencer crashes. After its restart, one replica
 * says €20 and another says €105. Write `recover`, and then fix `onRequest`.
 * The simulator performs the effects that you return, in order.
 *
 * ```text
 * Ben's request 1 gets sequence number 2. A crash, and then recover(log).
 * Ben retries request 1  → it's published with number 2 again
 * Ana sends request 2    → it gets number 3
 * ```
 *
 * - Number the requests 1, 2, 3 and so on. Persist and publish each entry.
 *   After a restart, continue where the log ends.
 * - Never publish two commands with the same number. The process can crash
 *   between any two effects, and only the log survives.
 * - A retry keeps its number, for as long as its entry is in the log. It has
 *   the same `client` and `id`. Publish the entry again, but don't persist it.
 * - Don't change the state that you're given. Return a changed copy.
 */

export interface ClientRequest {
  client: string;
  id: number; // each client numbers its own requests
  command: string;
}

export interface Entry extends ClientRequest {
  sequence: number;
}

/**
 * The simulator reads these two fields for heartbeats and retransmissions. It
 * stores the state as JSON, so don't add a `Map` or a `Set`.
 */
export interface Sequencer {
  nextSequence: number;
  entries: Entry[]; // the whole log, oldest first
}

export interface Effect {
  kind: 'persist' | 'publish'; // append to the log, or send to the replicas
  entry: Entry;
}

/**
 * Runs at every start. The log is empty the first time. Later, its oldest
 * entries can have been deleted, but never its last one.
 */
export function recover(log: Entry[]): Sequencer {
  // BEGIN SOLUTION: rebuild the state from the log
  const last = log.at(-1);
  return { nextSequence: last ? last.sequence + 1 : 1, entries: log };
  // END SOLUTION
}

export function onRequest(
  state: Sequencer,
  request: ClientRequest,
): { state: Sequencer; effects: Effect[] } {
  // BEGIN SOLUTION: number a new request, and publish a retried one again
  // A retry whose entry has been deleted gets a new number, and is applied
  // twice. Keep entries for longer than any client retries.
  const original = state.entries.find(
    (entry) => entry.client === request.client && entry.id === request.id,
  );
  if (original) {
    // The sequencer can have crashed before it published this entry.
    return { state, effects: [{ kind: 'publish', entry: original }] };
  }
  const entry: Entry = { ...request, sequence: state.nextSequence };
  const entries = [...state.entries, entry];
  // In the other order, a crash in between would free a published number.
  const effects: Effect[] = [
    { kind: 'persist', entry },
    { kind: 'publish', entry },
  ];
  return { state: { nextSequence: entry.sequence + 1, entries }, effects };
  // END SOLUTION
}
