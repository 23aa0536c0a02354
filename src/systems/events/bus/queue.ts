import type { NewEvent } from '../event.ts';

/** The events for one subscriber. Each is sent repeatedly until the subscriber acknowledges it. */
export interface SubscriberQueue {
  readonly topics: readonly string[];
  /** The number of the last delivery that was added. */
  readonly last: number;
  readonly waiting: readonly Delivery[];
}

export interface Delivery extends NewEvent {
  readonly delivery: number;
}

export const createSubscriberQueue = (topics: readonly string[]): SubscriberQueue => ({
  topics,
  last: 0,
  waiting: [],
});

export const enqueue = (
  { topics, last, waiting }: SubscriberQueue,
  { event, metadata }: NewEvent,
): SubscriberQueue => ({
  topics,
  last: last + 1,
  waiting: [...waiting, { delivery: last + 1, event, metadata }],
});

/** Removes a delivery from the queue. A duplicate acknowledgment changes nothing. */
export const acknowledge = (queue: SubscriberQueue, delivery: number): SubscriberQueue =>
  queue.waiting.some((each) => each.delivery === delivery)
    ? { ...queue, waiting: queue.waiting.filter((each) => each.delivery !== delivery) }
    : queue;
