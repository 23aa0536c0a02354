/** Delivers a sequencer’s messages once each and in order, and requests the missing ones. */

export interface Message {
  readonly sequence: number;
  readonly command: string;
}

export interface Receiver {
  /** The sequence number of the next message to deliver. */
  readonly next: number;
  /** The highest number known to exist. `next - 1` if all are delivered. */
  readonly highest: number;
  /** Buffered early messages, sorted by sequence number, without duplicates. */
  readonly waiting: readonly Message[];
}

export type Effect =
  /** Deliver the message to the state machine. */
  | { readonly kind: 'deliver'; readonly message: Message }
  /** Request retransmission of this range, inclusive. */
  | { readonly kind: 'ask'; readonly from: number; readonly to: number };

export interface Step {
  readonly receiver: Receiver;
  readonly effects: readonly Effect[];
}

/**
 * Returns a receiver for a machine that has applied everything up to
 * `position`: the position of a snapshot, or 0 for a new machine.
 */
export function joinAt(position: number): Receiver {
  return { next: position + 1, highest: position, waiting: [] };
}

/** Handles a message: the next one, an early one or a duplicate. */
export function onMessage(receiver: Receiver, message: Message): Step {
  const { next, waiting } = receiver;
  const waits = waiting.some(({ sequence }) => sequence === message.sequence);
  if (message.sequence < next || waits) return { receiver, effects: [] };

  // A message proves that the numbers before it exist.
  const earlier = onHeartbeat(receiver, message.sequence - 1);
  const queue = [...waiting, message].sort((a, b) => a.sequence - b.sequence);
  const gap = queue.findIndex(({ sequence }, at) => sequence !== next + at);
  const due = gap < 0 ? queue : queue.slice(0, gap);
  return {
    receiver: {
      next: next + due.length,
      highest: Math.max(earlier.receiver.highest, message.sequence),
      waiting: queue.slice(due.length),
    },
    effects: [...due.map((each): Effect => ({ kind: 'deliver', message: each })), ...earlier.effects],
  };
}

/**
 * Handles a heartbeat, in which `last` is the latest sequence number assigned.
 * Without heartbeats, a receiver couldn't detect the loss of the last message.
 */
export function onHeartbeat(receiver: Receiver, last: number): Step {
  if (last <= receiver.highest) return { receiver, effects: [] };
  return {
    receiver: { ...receiver, highest: last },
    // The receiver has already asked for what is missing up to `highest`.
    effects: [{ kind: 'ask', from: receiver.highest + 1, to: last }],
  };
}

/** Handles the retry timer. Requests and retransmissions can be lost too. */
export function onTimer(receiver: Receiver): Step {
  const { next, highest, waiting } = receiver;
  const ends = [...waiting.map(({ sequence }) => sequence), highest + 1];
  const effects: Effect[] = [];
  let from = next;
  for (const end of ends) {
    if (from < end) effects.push({ kind: 'ask', from, to: end - 1 });
    from = end + 1;
  }
  return { receiver, effects };
}
