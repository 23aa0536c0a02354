import { persist, send, type Disk, type NodeId } from '../../sim/index.ts';
import type { DomainEvent, RecordedEvent } from '../events/event.ts';
import { readAll, type EventStore } from '../events/event-store.ts';
import { catchUp, type CaughtUp, type Projected, type Projection } from '../events/projection.ts';
import type { Letter } from './service-runtime.ts';

/** A catch-up subscription: an owner sends its records directly to its followers, without a broker. */
export type FeedMessage<Event extends DomainEvent = DomainEvent> = Follow | Taken | Facts<Event>;

/**
 * A follower has started, and has read up to a position. The owner always answers, so that the follower knows that its
 * message arrived.
 */
export interface Follow {
  readonly kind: 'follow';
  readonly after: number;
}

/** A follower's answer to `facts`: the position that it has reached. */
export interface Taken {
  readonly kind: 'taken';
  readonly upTo: number;
  /** The request that caused the last of these events. */
  readonly correlationId: string | null;
}

/** Recorded events. An empty list asks a follower for its position. */
export interface Facts<Event extends DomainEvent = DomainEvent> {
  readonly kind: 'facts';
  readonly events: readonly RecordedEvent<Event>[];
}

/**
 * The followers, and the position of each. Their names are stored: if the owner forgot them in a crash, they would
 * receive nothing more, and could not tell this from a quiet period. Their positions are not stored. Each follower
 * reports its own, so that its checkpoint exists only once.
 */
export type Followers = Readonly<Record<NodeId, number | null>>;

/** A source of records that others follow. */
export interface Feed<Message> {
  /** The position of the newest event. */
  readonly last: number;
  lackedBy(after: number): Message;
}

/** A store that keeps everything. */
export const feedOf = <Event extends DomainEvent>(store: EventStore<Event>): Feed<Facts<Event>> => ({
  last: store.events.length,
  lackedBy: (after) => ({ kind: 'facts', events: readAll(store, { after }) }),
});

export const knownFollowers = (disk: Disk): Followers =>
  Object.fromEntries(((disk['followers'] ?? []) as readonly NodeId[]).map((name) => [name, null]));

/** For the outbox of the owner: the events that each follower lacks, or a question about its position. */
export const undelivered = <Message>(
  followers: Followers,
  { last, lackedBy }: Feed<Message>,
): readonly Letter<Message | Facts<never>>[] =>
  Object.entries(followers).flatMap(([to, after]): Letter<Message | Facts<never>>[] => {
    if (after === null) return [{ id: `how far is ${to}`, to, message: { kind: 'facts', events: [] } }];
    return after < last ? [{ id: `${last} for ${to}`, to, message: lackedBy(after) }] : [];
  });

/** Records the position that a follower reports. An old report that arrives after a newer one changes nothing. */
export function noteProgress<Message>(
  followers: Followers,
  follower: NodeId,
  message: Follow | Taken,
  { last, lackedBy }: Feed<Message>,
) {
  const known = followers[follower] ?? null;
  if (message.kind === 'taken')
    return { followers: { ...followers, [follower]: Math.max(message.upTo, known ?? 0) }, effects: [] };
  const { after } = message;
  const admitted = { ...followers, [follower]: after };
  // The shell sends whatever is new in the outbox.
  const isInOutbox = after < last && (known === null || known === last);
  return {
    followers: admitted,
    effects: [
      ...(Object.hasOwn(followers, follower) ? [] : [persist('followers', Object.keys(admitted))]),
      ...(isInOutbox ? [] : [send(follower, lackedBy(after))]),
    ],
  };
}

/** What a follower has derived from the events of its sources. Each source has its own checkpoint. */
export interface Following<View> {
  readonly sources: Readonly<Record<NodeId, Projected<View>>>;
  /** The sources that have sent a message since the start. */
  readonly heard: readonly NodeId[];
}

/** For the outbox of a follower: reports its position to each source that has not answered yet. */
export const subscriptions = <View>({ sources, heard }: Following<View>): readonly Letter<Follow>[] =>
  Object.entries(sources)
    .filter(([source]) => !heard.includes(source))
    .map(([to, { checkpoint }]) => ({
      id: `follow ${to}`,
      to,
      message: { kind: 'follow', after: checkpoint },
    }));

export interface Processed<View, Event extends DomainEvent> {
  readonly following: Following<View>;
  /** The events that the follower had not processed before, in order. */
  readonly fresh: readonly RecordedEvent<Event>[];
  readonly outcome: CaughtUp<View>;
  /** Confirms the events. It must be sent after the changes that they caused are written. */
  readonly confirm: readonly ReturnType<typeof send<Taken>>[];
}

/**
 * Processes the next events, skips those that it has processed before, and ignores those after a gap, because the
 * source sends them again.
 */
export function onFacts<View, Event extends DomainEvent>(
  { sources, heard }: Following<View>,
  projection: Projection<View, Event>,
  source: NodeId,
  { events }: Facts<Event>,
): Processed<View, Event> {
  const { checkpoint } = sources[source]!;
  const outcome = catchUp(projection, sources[source]!, events);
  const { projected } = outcome;
  const isFirst = !heard.includes(source);
  const correlationId = events.at(-1)?.metadata.correlationId ?? null;
  return {
    following: {
      sources: { ...sources, [source]: projected },
      heard: isFirst ? [...heard, source] : heard,
    },
    fresh: events.filter(({ position }) => position > checkpoint && position <= projected.checkpoint),
    outcome,
    // If the first message of a source is empty, it answers `follow`, and there is nothing to confirm.
    confirm:
      isFirst && events.length === 0
        ? []
        : [send(source, { kind: 'taken', upTo: projected.checkpoint, correlationId })],
  };
}
