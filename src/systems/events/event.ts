/** A fact: something that has happened, named in the past tense. Its data is plain and JSON-safe. */
export interface DomainEvent<Type extends string = string, Data = unknown> {
  readonly type: Type;
  readonly data: Data;
}

/** Where an event comes from. Without its cause, a log cannot say why an event happened. */
export interface Metadata {
  /** Stays the same when the event is resent, so that stores and consumers can deduplicate it. */
  readonly id: string;
  /** The id of the command or event that directly caused this one. */
  readonly causationId?: string;
  /** The id of the first cause. All events and commands that follow from it have the same correlation id. */
  readonly correlationId?: string;
  /** The schema version of the data. The default is 1. */
  readonly schema?: number;
}

/** An event that has not been appended to a store yet. */
export interface NewEvent<Event extends DomainEvent = DomainEvent> {
  readonly event: Event;
  readonly metadata: Metadata;
}

/** An event as a store has recorded it. It never changes. */
export interface RecordedEvent<Event extends DomainEvent = DomainEvent> extends NewEvent<Event> {
  readonly stream: string;
  /** The version of its stream after this event. The first event has version 1. */
  readonly version: number;
  /** Its position among all events of the store. The first event has position 1. */
  readonly position: number;
}
