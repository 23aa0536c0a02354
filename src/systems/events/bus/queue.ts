import type { NewEvent } from '../event.ts';

/** The events for one subscriber. Each is sent repeatedly until the subscriber acknowledges it. */
export interface SubscriberQueue {
  readonly topics: readonly string[];
  /** The number of the last delivery that was added. */
  readonly lastDelivery: number;
  readonly unacked: readonly Delivery[];
}

export interface Delivery extends NewEvent {
  readonly delivery: number;
}

export const createSubscriberQueue = (topics: readonly string[]): SubscriberQueue => ({
  topics,
  lastDelivery: 0,
  unacked: [],
});

export const enqueue = (
  { topics, lastDelivery, unacked }: SubscriberQueue,
  { event, metadata }: NewEvent,
): SubscriberQueue => ({
  topics,
  lastDelivery: lastDelivery + 1,
  unacked: [...unacked, { delivery: lastDelivery + 1, event, metadata }],
});

/** Removes a delivery from the queue. A duplicate acknowledgment changes nothing. */
export const acknowledge = (queue: SubscriberQueue, delivery: number): SubscriberQueue =>
  queue.unacked.some((each) => each.delivery === delivery)
    ? { ...queue, unacked: queue.unacked.filter((each) => each.delivery !== delivery) }
    : queue;
