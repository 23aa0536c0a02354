import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import type { LossReason, MessageRole, Trace } from './trace.ts';

/** A message of a run, with every arrival or loss. It has no end while it is in flight, and two if the network duplicated it. */
export interface TracedMessage {
  readonly id: number;
  readonly nth: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly role: MessageRole;
  readonly message: unknown;
  readonly request: number;
  readonly sentAt: Time;
  /** The index of the `send` event in the trace. */
  readonly sent: number;
  readonly ends: readonly MessageEnd[];
}

export interface MessageEnd {
  readonly at: Time;
  /** The index in the trace of the event that delivered or lost it. */
  readonly index: number;
  /** Null if it arrived. */
  readonly lost: LossReason | null;
}

/** Every message of a run, by id, in the order in which they were sent. */
export function messagesOf({ events }: Trace): ReadonlyMap<number, TracedMessage> {
  const messages = new Map<number, TracedMessage & { readonly ends: MessageEnd[] }>();
  events.forEach((event, index) => {
    if (event.kind === 'send') {
      const { at: sentAt, node: from, id, nth, to, role, message, request } = event;
      messages.set(id, { id, nth, from, to, role, message, request, sentAt, sent: index, ends: [] });
    } else if (event.kind === 'deliver' || event.kind === 'lose') {
      const lost = event.kind === 'lose' ? event.reason : null;
      messages.get(event.id)?.ends.push({ at: event.at, index, lost });
    }
  });
  return messages;
}
