import {
  cancelTimer,
  note,
  persist,
  send,
  setTimer,
  type Effect,
  type NodeId,
  type Program,
} from '../../../sim/index.ts';
import type { DomainEvent, NewEvent } from '../event.ts';
import type { BusMessage } from './messages.ts';
import { acknowledge, enqueue, createSubscriberQueue, type Delivery, type SubscriberQueue } from './queue.ts';

export interface BusOptions {
  /** The nodes that have a queue, and their topics. */
  readonly subscribers: Readonly<Record<NodeId, readonly string[]>>;
}

/** How long the bus waits for an acknowledgment before it redelivers. */
const redeliverAfterMs = 100;

export interface BusState {
  readonly queues: Readonly<Record<NodeId, SubscriberQueue>>;
}

/**
 * A message broker with a queue for each subscriber. It doesn't interpret events. It writes each event to
 * disk, and resends it until every subscriber has acknowledged it.
 *
 * An event can reach a subscriber twice: when the acknowledgment is lost, or when the publisher receives no
 * `published` and retries. The subscriber must deduplicate.
 */
export function bus<Event extends DomainEvent = DomainEvent>({
  subscribers,
}: BusOptions): Program<BusState, BusMessage<Event>, never, never> {
  type Effects = Effect<BusMessage<Event>, never>[];
  type Result = { readonly state: BusState; readonly effects: Effects };

  const initial = Object.fromEntries(
    Object.entries(subscribers).map(([node, topics]) => [node, createSubscriberQueue(topics)]),
  );

  const write = (node: NodeId, queue: SubscriberQueue) => persist(keyOf(node), queue);
  const deliver = (node: NodeId, pending: Delivery): Effects => [
    send(node, { kind: 'event', ...(pending as Delivery & NewEvent<Event>) }),
    setTimer(timerOf(node, pending.delivery), redeliverAfterMs),
  ];

  function publish(state: BusState, from: NodeId, published: NewEvent): Result {
    const { event, metadata } = published;
    const { id } = metadata;
    const appended = Object.entries(state.queues)
      .filter(([, queue]) => queue.topics.includes(event.type))
      .map(([node, queue]) => [node, enqueue(queue, published)] as const);
    return {
      state: withQueues(state, appended),
      effects: [
        // A crash between these writes leaves the event in only some queues. The publisher then receives no
        // acknowledgment, and retries.
        ...appended.map(([node, queue]) => write(node, queue)),
        send(from, { kind: 'published', id }),
        ...appended.flatMap(([node, { unacked }]) => deliver(node, unacked.at(-1)!)),
      ],
    };
  }

  return {
    init: () => ({ queues: initial }),

    step(state, input): Result {
      switch (input.kind) {
        case 'start': {
          const stored = Object.entries(input.disk).map(
            ([key, queue]) => [key.slice(keyOf('').length), queue as SubscriberQueue] as const,
          );
          const restored = withQueues(state, stored);
          // Messages in flight during the crash may or may not have arrived, so the bus sends them again.
          const queues = Object.entries(restored.queues);
          return {
            state: restored,
            effects: queues.flatMap(([node, { unacked }]) => unacked.flatMap((each) => deliver(node, each))),
          };
        }
        case 'timer': {
          const overdue = Object.entries(state.queues).flatMap(([node, { unacked }]) =>
            unacked
              .filter((each) => timerOf(node, each.delivery) === input.timer)
              .map((each) => ({ node, each })),
          );
          return { state, effects: overdue.flatMap(({ node, each }) => deliver(node, each)) };
        }
        case 'request':
          return { state, effects: [note('doesn’t handle requests: publish an event instead')] };
        case 'message': {
          const { from, message } = input;
          if (message.kind === 'publish') return publish(state, from, message);
          const queue = state.queues[from];
          if (message.kind !== 'acknowledge' || queue === undefined) return { state, effects: [] };
          const cancel = cancelTimer(timerOf(from, message.delivery));
          const rest = acknowledge(queue, message.delivery);
          if (rest === queue) return { state, effects: [cancel] };
          return { state: withQueues(state, [[from, rest]]), effects: [write(from, rest), cancel] };
        }
      }
    },
  };
}

const timerOf = (node: NodeId, delivery: number): string => `delivery ${delivery} to ${node}`;
const keyOf = (node: NodeId): string => `queue of ${node}`;

const withQueues = (state: BusState, changed: readonly (readonly [NodeId, SubscriberQueue])[]): BusState => ({
  queues: { ...state.queues, ...Object.fromEntries(changed) },
});
