import { append, persist, type Disk, type Effect } from '../../../sim/index.ts';
import { rehydrate, type Decider, type Evolving, type Snapshot } from '../../events/decider.ts';
import type { DomainEvent, RecordedEvent } from '../../events/event.ts';
import { emptyStore, readAll, readStream, type EventStore } from '../../events/event-store.ts';
import { handle, type CommandEnvelope } from '../../events/handle-command.ts';

/**
 * The events of a service, and its snapshots. Snapshots can be deleted, because the events contain the same
 * information.
 */
export interface EventLog<State, Event extends DomainEvent> {
  readonly store: EventStore<Event>;
  /** By stream. */
  readonly snapshots: Readonly<Record<string, Snapshot<State>>>;
}

const snapshotEvery = 3;

export const emptyLog: EventLog<never, never> = { store: emptyStore, snapshots: {} };

/**
 * Restores the log from disk. The events of one decision are one record there, so that a crash leaves all of them or
 * none.
 */
export const restoreLogFromDisk = <State, Event extends DomainEvent>(disk: Disk): EventLog<State, Event> => ({
  store: { events: ((disk['events'] ?? []) as RecordedEvent<Event>[][]).flat() },
  snapshots: (disk['snapshots'] ?? {}) as EventLog<State, Event>['snapshots'],
});

interface HandledCommand<State, Event extends DomainEvent> {
  readonly log: EventLog<State, Event>;
  /** The reason, if the command was rejected. */
  readonly rejected: string | null;
  readonly recorded: readonly RecordedEvent<Event>[];
  /** The writes that store the change. They must come before any message about it. */
  readonly writes: readonly Effect<never, never>[];
}

/** Executes a command. A repeated command appends nothing. */
export function handleCommand<State, Command, Event extends DomainEvent>(
  decider: Decider<State, Command, Event>,
  log: EventLog<State, Event>,
  stream: string,
  envelope: CommandEnvelope<Command>,
): HandledCommand<State, Event> {
  const handled = handle(decider, log.store, stream, envelope, log.snapshots[stream]);
  if (handled.kind === 'rejected') return { log, rejected: handled.reason, recorded: [], writes: [] };
  const recorded = readAll(handled.store, { after: log.store.events.length });
  if (recorded.length === 0) return { log, rejected: null, recorded, writes: [] };
  const isDue = handled.after.version - (log.snapshots[stream]?.version ?? 0) >= snapshotEvery;
  const snapshots = isDue ? { ...log.snapshots, [stream]: handled.after } : log.snapshots;
  return {
    log: { store: handled.store, snapshots },
    rejected: null,
    recorded,
    writes: [append('events', recorded), ...(isDue ? [persist('snapshots', snapshots)] : [])],
  };
}

/** The state of a stream, from its snapshot and the events after it. */
export const streamState = <State, Event extends DomainEvent>(
  decider: Evolving<State, Event>,
  { store, snapshots }: EventLog<State, Event>,
  stream: string,
): State => rehydrate(decider, readStream(store, stream), snapshots[stream]).state;

/** The states of all streams, in the order in which the streams began. */
export const allStreamStates = <State, Event extends DomainEvent>(
  decider: Evolving<State, Event>,
  log: EventLog<State, Event>,
): ReadonlyMap<string, State> =>
  new Map(log.store.events.map(({ stream }) => [stream, streamState(decider, log, stream)]));

/** The state of a stream at any version up to the current one. */
export const streamStateAtVersion = <State, Event extends DomainEvent>(
  decider: Evolving<State, Event>,
  { store }: Pick<EventLog<State, Event>, 'store'>,
  stream: string,
  version: number,
): State => rehydrate(decider, readStream(store, stream, { upTo: version })).state;
