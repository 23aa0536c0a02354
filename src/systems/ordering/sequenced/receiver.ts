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
  readonly buffered: readonly Message[];
}

export type Effect =
  /** Deliver the message to the state machine. */
  | { readonly kind: 'deliver'; readonly message: Message }
  /** Request retransmission of this range, inclusive. */
  | { readonly kind: 'resend'; readonly from: number; readonly to: number };

export interface Step {
  readonly receiver: Receiver;
  readonly effects: readonly Effect[];
}

/**
 * Returns a receiver for a machine that has applied everything up to
 * `position`: the position of a snapshot, or 0 for a new machine.
 */
export function joinAt(position: number): Receiver {
  return { next: position + 1, highest: position, buffered: [] };
}

/** Handles a message: the next one, an early one or a duplicate. */
export function onMessage(receiver: Receiver, message: Message): Step {
  const { next, buffered } = receiver;
  const isBuffered = buffered.some(({ sequence }) => sequence === message.sequence);
  if (message.sequence < next || isBuffered) return { receiver, effects: [] };

  // A message proves that the numbers before it exist.
  const gapCheck = onHeartbeat(receiver, message.sequence - 1);
  const queue = [...buffered, message].sort((a, b) => a.sequence - b.sequence);
  const gap = queue.findIndex(({ sequence }, index) => sequence !== next + index);
  const deliverable = gap < 0 ? queue : queue.slice(0, gap);
  return {
    receiver: {
      next: next + deliverable.length,
      highest: Math.max(gapCheck.receiver.highest, message.sequence),
      buffered: queue.slice(deliverable.length),
    },
    effects: [
      ...deliverable.map((each): Effect => ({ kind: 'deliver', message: each })),
      ...gapCheck.effects,
    ],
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
    effects: [{ kind: 'resend', from: receiver.highest + 1, to: last }],
  };
}

/** Handles the retry timer. Requests and retransmissions can be lost too. */
export function onTimer(receiver: Receiver): Step {
  const { next, highest, buffered } = receiver;
  const gapEnds = [...buffered.map(({ sequence }) => sequence), highest + 1];
  const effects: Effect[] = [];
  let from = next;
  for (const end of gapEnds) {
    if (from < end) effects.push({ kind: 'resend', from, to: end - 1 });
    from = end + 1;
  }
  return { receiver, effects };
}
