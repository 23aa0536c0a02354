import type { Time } from '../../sim/index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import type { NodeStep, SequenceOptions } from './types.ts';
import type { MessageLabel } from '../../sim/trace/description.ts';

/**
 * Selects the messages that explain a run: those that have an effect, those that lead to one, and the first of a
 * series that is lost. The rest, such as routine heartbeats, get no arrow.
 */
export function selectMessages(
  indexedTrace: IndexedTrace,
  steps: readonly NodeStep[],
  labelOf: (flight: MessageFlight) => MessageLabel,
  { showsMessage }: SequenceOptions,
): ReadonlySet<MessageFlight> {
  const { index } = indexedTrace;
  const isAlwaysRelevant = (flight: MessageFlight) =>
    flight.role !== 'message' || labelOf(flight).visibility === 'always';
  /** The same for all messages of one broadcast. */
  const broadcastOf = (flight: MessageFlight) => `${flight.from} ${flight.sentAt} ${labelOf(flight).text}`;
  const faulted = faultedMessages(indexedTrace);
  const selected = new Set<MessageFlight>();
  const add = (flight: MessageFlight, isRelevant: boolean) => {
    if (showsMessage?.(flight) ?? (isRelevant || faulted(flight))) selected.add(flight);
  };
  const sendsSelected = ({ effects }: NodeStep) =>
    effects.some((effect) => {
      const flight = effect.kind === 'send' && index.flightsById.get(effect.id)![0]!;
      // A run can end before the message arrives.
      return (
        flight && (selected.has(flight) || (isAlwaysRelevant(flight) && showsMessage?.(flight) !== false))
      );
    });

  // Backward, so that a message's consequences are decided before the message.
  const relevantSyncs = new Set<number | undefined>();
  for (const step of steps.toReversed()) {
    const { message, event } = step;
    if (!message && event.kind !== 'synced') continue;
    const position = stepIndexOfEvent(indexedTrace.steps, step.index);
    const isRelevant =
      step.isRelevant || sendsSelected(step) || relevantSyncs.has(index.continuations.get(position));
    if (message) add(message, isRelevant || isAlwaysRelevant(message));
    else if (isRelevant) relevantSyncs.add(position);
  }

  const broadcasts = new Set([...selected].map(broadcastOf));
  const arrived = new Set(index.flights.filter(({ end }) => end?.lost === null).map(broadcastOf));
  const failingLinks = new Set<string>();
  for (const flight of index.flights) {
    const link = `${flight.from} ${flight.to} ${labelOf(flight).visibility ?? labelOf(flight).text.split(' ')[0]}`;
    if (flight.end === null) add(flight, false);
    else if (flight.end.lost === null) failingLinks.delete(link);
    else {
      const { lost } = flight.end;
      const { visibility, isReply } = labelOf(flight);
      const isRoutine = visibility === 'routine' && (isReply || lost !== 'cut');
      const isFirst = !failingLinks.has(link) && !isRoutine;
      // That a server which is down misses a broadcast goes without saying.
      const isObvious = lost === 'down' && arrived.has(broadcastOf(flight));
      const isRelevant = !isObvious && (isFirst || broadcasts.has(broadcastOf(flight)));
      add(flight, isRelevant || isAlwaysRelevant(flight));
      failingLinks.add(link);
    }
  }
  return selected;
}

/** Tests whether the scenario or the reader dropped, delayed or duplicated a message. */
function faultedMessages({ trace }: IndexedTrace): (flight: MessageFlight) => boolean {
  const keyOf = ({ from, to, nth }: Pick<MessageFlight, 'from' | 'to' | 'nth'>) => `${from} ${to} ${nth}`;
  const keys = new Set(
    trace.script.flatMap(({ intervention }) => ('nth' in intervention ? [keyOf(intervention)] : [])),
  );
  return (flight) => keys.size > 0 && keys.has(keyOf(flight));
}

/** Tests whether a message takes so much longer than most that the diagram shows its sending too. */
export function delayedMessages({ trace, index }: IndexedTrace): (flight: MessageFlight) => boolean {
  const durations = index.flights.flatMap(({ sentAt, end }) => (end?.lost === null ? [end.at - sentAt] : []));
  const median: Time = Float64Array.from(durations).sort()[durations.length >> 1] ?? 0;
  const ids = new Set(trace.events.flatMap((event) => (event.kind === 'delay' ? [event.id] : [])));
  return ({ id, copy, sentAt, end }) =>
    !copy && (ids.has(id) || (end !== null && end.at - sentAt > 3 * Math.max(median, 5)));
}
