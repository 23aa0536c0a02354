import type { DomainEvent, NewEvent, RecordedEvent } from './event.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';

/**
 * An append-only store of events in one total order. Each event belongs to a stream. A store is an immutable value:
 * `append` returns a new one.
 *
 * A writer can base a decision on it because `append` checks the expected version (KurrentDB's `expectedRevision`,
 * Emmett's `expectedStreamVersion`). Apache Kafka has no such check: KAFKA-2260.
 */
export interface EventStore<Event extends DomainEvent = DomainEvent> {
  /** The event with position p is at index p - 1. */
  readonly events: readonly RecordedEvent<Event>[];
}

/** The version that the writer expects the stream to have, or `any` to skip the check. */
export type ExpectedVersion = number | 'any';

type AppendResult<Event extends DomainEvent> =
  | {
      readonly kind: 'appended';
      readonly store: EventStore<Event>;
      /** The events as the store has recorded them. */
      readonly recorded: readonly RecordedEvent<Event>[];
      /** True if the store already had the events, because a writer retried. */
      readonly repeated: boolean;
    }
  | { readonly kind: 'wrong-expected-version'; readonly actual: number; readonly reason: string }
  | { readonly kind: 'duplicate-id'; readonly reason: string };

export const emptyStore: EventStore<never> = { events: [] };

/** 0 for a stream that does not exist. */
export const versionOf = (store: EventStore, stream: string): number =>
  store.events.findLast((recorded) => recorded.stream === stream)?.version ?? 0;

/** The events of one stream, up to and including a version. */
export const readStream = <Event extends DomainEvent>(
  store: EventStore<Event>,
  stream: string,
  { upTo = Infinity }: { readonly upTo?: number } = {},
): readonly RecordedEvent<Event>[] =>
  store.events.filter((recorded) => recorded.stream === stream && recorded.version <= upTo);

/**
 * The events of all streams after a position, in the order in which they were appended, as a subscription receives
 * them.
 */
export const readAll = <Event extends DomainEvent>(
  store: EventStore<Event>,
  { after = 0 }: { readonly after?: number } = {},
): readonly RecordedEvent<Event>[] => store.events.slice(after);

/**
 * Appends all of the events, or none. It's idempotent: if the stream already has these events, the append
 * succeeds without a version check, because a retry still carries the version from its first attempt.
 */
export function append<Event extends DomainEvent>(
  store: EventStore<Event>,
  stream: string,
  events: readonly NewEvent<Event>[],
  expected: ExpectedVersion,
): AppendResult<Event> {
  const existing = findExisting(store, stream, events);
  if (existing !== undefined)
    return typeof existing === 'string' ? duplicate(existing) : alreadyAppended(store, existing);
  const actual = versionOf(store, stream);
  if (expected !== 'any' && expected !== actual) return wrongVersion(stream, expected, actual);
  const recorded = events.map((each, index) => ({
    ...each,
    stream,
    version: actual + index + 1,
    position: store.events.length + index + 1,
  }));
  return {
    kind: 'appended',
    store: { events: [...store.events, ...recorded] },
    recorded,
    repeated: false,
  };
}

/**
 * The recorded events if the stream has all of them, an error message if an id belongs to another event, and undefined
 * if all ids are new.
 */
function findExisting<Event extends DomainEvent>(
  { events: stored }: EventStore<Event>,
  stream: string,
  events: readonly NewEvent<Event>[],
): readonly RecordedEvent<Event>[] | string | undefined {
  const ids = events.map(({ metadata }) => metadata.id);
  const duplicateId = ids.find((id, index) => ids.indexOf(id) !== index);
  if (duplicateId !== undefined)
    return `Two of the events have the id ${duplicateId}. Give each event a unique ID.`;
  const existing = stored.filter(({ metadata }) => ids.includes(metadata.id));
  if (existing.length === 0) return undefined;
  const inOtherStream = existing.find((recorded) => recorded.stream !== stream);
  if (inOtherStream)
    return `The id ${inOtherStream.metadata.id} belongs to an event in ${inOtherStream.stream}. Event IDs must be unique.`;
  const changed = existing.find(({ metadata, event }) => {
    const retried = events.find((each) => each.metadata.id === metadata.id)!;
    return !deepEqual(retried.event, event);
  });
  if (changed)
    return `The id ${changed.metadata.id} belongs to ${changed.event.type} at version ${changed.version} of ${stream}, which has different data. Give each new event a new ID.`;
  if (existing.length < events.length)
    return `${stream} already has ${existing.length} of these ${events.length} events. A retry must append exactly the same batch.`;
  return existing;
}

const alreadyAppended = <Event extends DomainEvent>(
  store: EventStore<Event>,
  recorded: readonly RecordedEvent<Event>[],
): AppendResult<Event> => ({ kind: 'appended', store, recorded, repeated: true });

const duplicate = (reason: string): AppendResult<never> => ({ kind: 'duplicate-id', reason });

function wrongVersion(stream: string, expected: number, actual: number): AppendResult<never> {
  const detail = actual === 0 ? 'it does not exist' : `it is at version ${actual}`;
  return {
    kind: 'wrong-expected-version',
    actual,
    reason: `${stream} was expected to be at version ${expected}, but ${detail}. Reread the stream and retry the command.`,
  };
}
