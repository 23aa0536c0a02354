import { persist, send, type Disk, type NodeId } from '../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../events/event.ts';
import { catchUp, type ProjectionState, type Projection } from '../events/projection.ts';
import type { UnacknowledgedMessage } from './service-runtime.ts';

/** A catch-up subscription: an owner sends its records directly to its followers, without a broker. */
export type FeedMessage<Event extends DomainEvent = DomainEvent> =
  | SubscribeMessage
  | FeedAck
  | EventBatch<Event>;

/**
 * From a follower that has started: it has read up to a position. The owner always responds, so that the
 * follower can stop retrying.
 */
export interface SubscribeMessage {
  readonly kind: 'subscribe';
  readonly after: number;
}

/** A follower's acknowledgment of a batch: the position that it has reached. */
export interface FeedAck {
  readonly kind: 'ack';
  readonly position: number;
  /** The request that caused the last of these events. */
  readonly correlationId: string | null;
}

/** A batch of recorded events. An empty batch requests the follower's position. */
export interface EventBatch<Event extends DomainEvent = DomainEvent> {
  readonly kind: 'events';
  readonly events: readonly RecordedEvent<Event>[];
}

/**
 * Follower → its position, or null if unknown. The names are persisted: if the owner lost them in a crash,
 * the followers would receive nothing more, and couldn't distinguish that from a quiet period. The positions
 * aren't. Each follower reports its own, so that its checkpoint is stored in only one place.
 */
export type FollowerPositions = Readonly<Record<NodeId, number | null>>;

/** A source of records that others follow. */
export interface Feed<Message> {
  /** The position of the newest event. */
  readonly lastPosition: number;
  messageAfter(after: number): Message;
}

export const readFollowersFromDisk = (disk: Disk): FollowerPositions =>
  Object.fromEntries(((disk['followers'] ?? []) as readonly NodeId[]).map((name) => [name, null]));

/** For the owner's outbox: the events that each follower is missing, or a request for its position. */
export const pendingFeedMessages = <Message>(
  followers: FollowerPositions,
  { lastPosition, messageAfter }: Feed<Message>,
): readonly UnacknowledgedMessage<Message | EventBatch<never>>[] =>
  Object.entries(followers).flatMap(([to, after]): UnacknowledgedMessage<Message | EventBatch<never>>[] => {
    if (after === null) return [{ id: `position of ${to}`, to, message: { kind: 'events', events: [] } }];
    return after < lastPosition
      ? [{ id: `${lastPosition} for ${to}`, to, message: messageAfter(after) }]
      : [];
  });

/** Records the position that a follower reports. An old report that arrives after a newer one changes nothing. */
export function recordFollowerPosition<Message>(
  followers: FollowerPositions,
  follower: NodeId,
  message: SubscribeMessage | FeedAck,
  { lastPosition, messageAfter }: Feed<Message>,
) {
  const previous = followers[follower] ?? null;
  if (message.kind === 'ack')
    return {
      followers: { ...followers, [follower]: Math.max(message.position, previous ?? 0) },
      effects: [],
    };
  const { after } = message;
  const updated = { ...followers, [follower]: after };
  // The runtime sends what's new in the outbox. A follower that was already behind has an old entry there.
  const isNewInOutbox = after < lastPosition && (previous === null || previous === lastPosition);
  return {
    followers: updated,
    effects: [
      ...(Object.hasOwn(followers, follower) ? [] : [persist('followers', Object.keys(updated))]),
      ...(isNewInOutbox ? [] : [send(follower, messageAfter(after))]),
    ],
  };
}

/** What a follower has derived from the events of its sources. Each source has its own checkpoint. */
export interface SubscriptionState<View> {
  readonly sources: Readonly<Record<NodeId, ProjectionState<View>>>;
  /** The sources that have sent a message since the start. */
  readonly connected: readonly NodeId[];
}

/** For a follower's outbox: reports its position to each source that hasn't responded yet. */
export const pendingSubscribeMessages = <View>({
  sources,
  connected,
}: SubscriptionState<View>): readonly UnacknowledgedMessage<SubscribeMessage>[] =>
  Object.entries(sources)
    .filter(([source]) => !connected.includes(source))
    .map(([to, { checkpoint }]) => ({
      id: `subscribe to ${to}`,
      to,
      message: { kind: 'subscribe', after: checkpoint },
    }));

export interface ProcessedBatch<View> {
  readonly subscription: SubscriptionState<View>;
  /** Acknowledges the events. It must be sent after the changes that they caused are written. */
  readonly acks: readonly ReturnType<typeof send<FeedAck>>[];
}

/**
 * Processes the next events, skips those that it has processed before, and ignores those after a gap, because the
 * source sends them again.
 */
export function onEventBatch<View, Event extends DomainEvent>(
  { sources, connected }: SubscriptionState<View>,
  projection: Projection<View, Event>,
  source: NodeId,
  { events }: EventBatch<Event>,
): ProcessedBatch<View> {
  const projected = catchUp(projection, sources[source]!, events);
  const isFirst = !connected.includes(source);
  const correlationId = events.at(-1)?.metadata.correlationId ?? null;
  return {
    subscription: {
      sources: { ...sources, [source]: projected },
      connected: isFirst ? [...connected, source] : connected,
    },
    // If a source's first message is empty, it's the response to `subscribe`, and there's nothing to
    // acknowledge.
    acks:
      isFirst && events.length === 0
        ? []
        : [send(source, { kind: 'ack', position: projected.checkpoint, correlationId })],
  };
}
