import type { Time } from '../../sim/index.ts';
import type { AppendEntriesReply } from '../../systems/raft/types.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { messageLabel } from '../message-labels.ts';
import { summarizeNode } from '../node-summaries.ts';
import { readRaftState } from '../raft-state.ts';
import { stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import type { NodeStep, SequenceOptions } from './types.ts';

/**
 * Selects the messages that explain a run: those that have an effect, those that lead to one, and the first of a
 * series that is lost. The rest, such as routine heartbeats, get no arrow.
 */
export function selectMessages(
  indexedTrace: IndexedTrace,
  steps: readonly NodeStep[],
  { showsMessage }: SequenceOptions,
): ReadonlySet<MessageFlight> {
  const { index } = indexedTrace;
  const faulted = faultedMessages(indexedTrace);
  const selected = new Set<MessageFlight>();
  const add = (flight: MessageFlight, isRelevant: boolean) => {
    if (showsMessage?.(flight) ?? (isRelevant || faulted(flight))) selected.add(flight);
  };
  const sendsSelected = ({ effects }: NodeStep) =>
    effects.some((effect) => {
      const flight = effect.kind === 'send' && index.ofMessage.get(effect.id)![0]!;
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
      hasEffect(step) || sendsSelected(step) || relevantSyncs.has(index.continuations.get(position));
    if (message) add(message, isRelevant || isAlwaysRelevant(message));
    else if (isRelevant) relevantSyncs.add(position);
  }

  const kinds = new Set([...selected].map(kindOf));
  const broadcasts = new Set([...selected].map(broadcastOf));
  const arrived = new Set(index.flights.filter(({ end }) => end?.lost === null).map(broadcastOf));
  const failingLinks = new Set<string>();
  for (const flight of index.flights) {
    const link = `${flight.from} ${flight.to} ${kindOf(flight)}`;
    if (flight.end === null) add(flight, false);
    else if (flight.end.lost === null) failingLinks.delete(link);
    else {
      const { lost } = flight.end;
      const { type } = messageLabel(flight);
      const isRoutine = type === 'ack' || (type === 'heartbeat' && lost !== 'cut');
      const isFirst =
        !failingLinks.has(link) && !isRoutine && (type !== undefined || kinds.has(kindOf(flight)));
      // That a server which is down misses a broadcast goes without saying.
      const isObvious = lost === 'down' && arrived.has(broadcastOf(flight));
      const isRelevant = !isObvious && (isFirst || broadcasts.has(broadcastOf(flight)));
      add(flight, isRelevant || flight.role !== 'message');
      failingLinks.add(link);
    }
  }
  return selected;
}

const kindOf = (flight: MessageFlight): string => {
  const { type, words } = messageLabel(flight);
  return type ?? words.split(' ')[0]!;
};

/** The same for all messages of one broadcast. */
const broadcastOf = (flight: MessageFlight): string =>
  `${flight.from} ${flight.sentAt} ${messageLabel(flight).words}`;

/** Tests whether the scenario or the reader dropped, delayed or duplicated a message. */
function faultedMessages({ trace }: IndexedTrace): (flight: MessageFlight) => boolean {
  const keyOf = ({ from, to, nth }: Pick<MessageFlight, 'from' | 'to' | 'nth'>) => `${from} ${to} ${nth}`;
  const keys = new Set(
    trace.script.flatMap(({ intervention: each }) => ('nth' in each ? [keyOf(each)] : [])),
  );
  return (flight) => keys.size > 0 && keys.has(keyOf(flight));
}

function isAlwaysRelevant(flight: MessageFlight): boolean {
  const { type, tone } = messageLabel(flight);
  return flight.role !== 'message' || tone === 'no' || type === 'voteGranted';
}

/** Whether a step changes what the reader sees, or takes its node closer to a decision. */
function hasEffect(step: NodeStep): boolean {
  const { before, after, stateBefore, stateAfter, message } = step;
  if (before !== after || step.notes.length > 0) return true;
  if (step.effects.some(({ kind }) => kind === 'apply') && after.role === undefined) return true;
  if (stateBefore === stateAfter || !message) return false;
  const [old, server] = [readRaftState(stateBefore), readRaftState(stateAfter)];
  if (!old || !server) return summarizeNode(stateBefore).digest !== summarizeNode(stateAfter).digest;
  const { success, matchIndex } = (message.message ?? {}) as AppendEntriesReply & { matchIndex: number };
  return success && matchIndex > Math.max(old.commitIndex, old.matchIndex?.[message.from] ?? Infinity);
}

/** Tests whether a message takes so much longer than most that the diagram shows its sending too. */
export function delayedMessages({ trace, index }: IndexedTrace): (flight: MessageFlight) => boolean {
  const durations = index.flights.flatMap(({ sentAt, end }) => (end?.lost === null ? [end.at - sentAt] : []));
  const median: Time = Float64Array.from(durations).sort()[durations.length >> 1] ?? 0;
  const ids = new Set(trace.events.flatMap((event) => (event.kind === 'delay' ? [event.id] : [])));
  return ({ id, copy, sentAt, end }) =>
    !copy && (ids.has(id) || (end !== null && end.at - sentAt > 3 * Math.max(median, 5)));
}
