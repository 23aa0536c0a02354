import { tryDecide, rehydrate, type Decider, type Snapshot } from './decider.ts';
import type { DomainEvent, Metadata, RecordedEvent } from './event.ts';
import { append, readStream, type EventStore } from './event-store.ts';

export type HandleResult<State, Event extends DomainEvent> =
  | {
      readonly kind: 'recorded';
      readonly store: EventStore<Event>;
      readonly recorded: readonly RecordedEvent<Event>[];
      /** The current state of the stream. After a repeated command, it can include later events of other writers. */
      readonly after: Snapshot<State>;
    }
  | { readonly kind: 'rejected'; readonly reason: string };

/** A command for one stream, with an id from its sender. The id stays the same when the command is sent again. */
export interface CommandEnvelope<Command> {
  readonly id: string;
  readonly command: Command;
  /** The correlation id of the event that caused this command. Without such an event, it is the command's own id. */
  readonly correlationId?: string;
  /**
   * The id of the event that caused this command, if there is one. It is recorded as the cause of the new events, and
   * identifies a repeated command instead of `id`.
   */
  readonly causationId?: string;
}

/**
 * Handles a command with optimistic concurrency: reads a stream, decides, and appends the new events at the
 * version that was read. For a duplicate command, it returns the events that the command produced the first
 * time.
 *
 * A command that produced no events can't be deduplicated. If it was rejected or had nothing to do, a retry
 * is decided again, and may then be accepted. If the first result must not change, `decide` has to record it
 * as an event, such as `PaymentRefused`.
 *
 * @throws NotDeterministic see `tryDecide`
 */
export function handle<State, Command, Event extends DomainEvent>(
  decider: Decider<State, Command, Event>,
  store: EventStore<Event>,
  stream: string,
  { id, command, correlationId = id, causationId = id }: CommandEnvelope<Command>,
  snapshot?: Snapshot<State>,
): HandleResult<State, Event> {
  const history = readStream(store, stream);
  const before = rehydrate(decider, history, snapshot);
  const existing = history.filter(({ metadata }) => metadata.causationId === causationId);
  if (existing.length > 0) return { kind: 'recorded', store, recorded: existing, after: before };
  const decision = tryDecide(decider, before.state, command);
  if (decision.kind === 'rejected') return decision;
  const metadata = (index: number): Metadata => ({
    id: `${id}.${index + 1}`,
    causationId,
    correlationId,
  });
  const events = decision.events.map((event, index) => ({ event, metadata: metadata(index) }));
  const appended = append(store, stream, events, before.version);
  if (appended.kind !== 'appended') return { kind: 'rejected', reason: appended.reason };
  const { recorded } = appended;
  return { kind: 'recorded', store: appended.store, recorded, after: rehydrate(decider, recorded, before) };
}
