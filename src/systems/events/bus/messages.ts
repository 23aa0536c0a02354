import type { DomainEvent, NewEvent } from '../event.ts';

/** The topic of an event is its type. */
export type BusMessage<Event extends DomainEvent = DomainEvent> =
  /** To the bus: deliver this event to its subscribers. */
  | ({ readonly kind: 'publish' } & NewEvent<Event>)
  /** From the bus: it has accepted the event, so the publisher can stop retrying. */
  | { readonly kind: 'published'; readonly id: string }
  /** To a subscriber. `delivery` is the number of the event in its queue. */
  | ({ readonly kind: 'event'; readonly delivery: number } & NewEvent<Event>)
  /** From a subscriber: it has the event, and the bus can remove it from the queue. */
  | { readonly kind: 'acknowledge'; readonly delivery: number; readonly id: string };
