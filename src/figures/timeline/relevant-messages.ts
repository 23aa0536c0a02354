import type { IndexedTrace } from '../trace-index.ts';
import { stepIndexOfEvent } from '../trace-index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { isStaleTermRejection, isRejection, isVoteReply, messageLabel } from '../message-labels.ts';

/**
 * Selects the messages that explain a run. The timeline hides the rest, such as routine heartbeats.
 *
 * @param changes the indexes of the steps that changed a node's summary
 */
export function relevantMessages(
  { index, steps, trace }: IndexedTrace,
  changes: ReadonlySet<number>,
): ReadonlySet<MessageFlight> {
  const { flights } = index;
  const causedBy = new Map<number, MessageFlight[]>();
  for (const flight of flights) {
    const step = stepIndexOfEvent(steps, flight.sent);
    causedBy.set(step, [...(causedBy.get(step) ?? []), flight]);
  }
  /** The steps that handled a message. There are several if the receiver waited for a disk sync. */
  const handledIn = ({ end }: MessageFlight): readonly number[] => {
    const handled: number[] = [];
    let step = end && end.lost === null ? stepIndexOfEvent(steps, end.event) : undefined;
    for (; step !== undefined; step = index.continuations.get(step)) handled.push(step);
    return handled;
  };
  const messagesCausedBy = (flight: MessageFlight): readonly MessageFlight[] =>
    handledIn(flight).flatMap((step) => causedBy.get(step) ?? []);

  // A message is relevant if it has a visible effect, either on its receiver or through a message that it
  // causes.
  const relevant = new Set<MessageFlight>();
  for (const flight of flights.toReversed()) {
    const hasEffect = handledIn(flight).some((step) => changes.has(step));
    if (flight.role !== 'message' || hasEffect || messagesCausedBy(flight).some((next) => relevant.has(next)))
      relevant.add(flight);
  }
  // Add the messages that a request triggered, and rejections and votes, even those that arrived too late to
  // matter.
  for (const flight of flights) {
    if (!relevant.has(flight) || flight.role === 'reply') continue;
    for (const next of messagesCausedBy(flight))
      if (flight.role === 'request' || (next.to === flight.from && (isRejection(next) || isVoteReply(next))))
        relevant.add(next);
  }
  // Add stale-term rejections, which show two leaders at once. They may have no effect if the old leader has
  // already stepped down.
  for (const flight of flights)
    for (const next of messagesCausedBy(flight))
      if (next.to === flight.from && isStaleTermRejection(flight, next)) relevant.add(flight).add(next);
  for (const flight of relevantLostMessages(index, relevant, steps)) relevant.add(flight);
  // Always show the messages that the scenario or the reader dropped.
  const dropped = new Set(
    trace.script.flatMap(({ intervention: what }) => (what.kind === 'lose' ? [linkOf(what)] : [])),
  );
  for (const flight of index.lost) if (dropped.has(linkOf(flight))) relevant.add(flight);
  return relevant;
}

const linkOf = ({ from, to, nth }: Pick<MessageFlight, 'from' | 'to' | 'nth'>): string =>
  `${from} ${to} ${nth}`;

/**
 * Lost messages that resemble relevant ones, because the loss may be the point of the run: those from the
 * same broadcast as a relevant message, and one per receiver and label with the same type as a relevant
 * message.
 */
function relevantLostMessages(
  { lost }: IndexedTrace['index'],
  relevant: ReadonlySet<MessageFlight>,
  steps: IndexedTrace['steps'],
): readonly MessageFlight[] {
  const broadcastKey = ({ from, sent, message, role }: MessageFlight) =>
    `${from} ${stepIndexOfEvent(steps, sent)} ${messageLabel({ message, role }).words}`;
  const sent = new Set([...relevant].map(broadcastKey));
  const relevantTypes = new Set(
    [...relevant].flatMap((flight) =>
      flight.role === 'message' ? [messageLabel(flight).words.split(' ')[0]] : [],
    ),
  );
  const seen = new Set<string>();
  return lost.filter((flight) => {
    if (sent.has(broadcastKey(flight))) return true;
    const { words, tone } = messageLabel(flight);
    const key = `${flight.to} ${words}`;
    if (
      flight.role !== 'message' ||
      tone === 'yes' ||
      tone === 'no' ||
      seen.has(key) ||
      !relevantTypes.has(words.split(' ')[0])
    )
      return false;
    seen.add(key);
    return !/heartbeat|^I lead/.test(words);
  });
}
