import { Shipping, type OrderPaid, type ShopEvent } from '#solution/events/event-carried-state';
import { cancelTimer, keptUnless, reply, send, setTimer, type Program, type System } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';

export const system: ExerciseSystem = {
  about:
    'The shop sends events that carry state, and your shipping service ships every order without a query.',
  scenario: `seed 1
latency 5ms to 30ms
at 50ms client ana sends Ana moves to Berlin to shop
client bob sends Bob moves to Paris to shop
at 60ms client ana sends Ana orders 1 to shop
at 200ms client ana sends Ana moves to Bonn to shop
client bob sends Bob moves to Lyon to shop
at 220ms client ana sends Ana moves to Kiel to shop
client bob sends Bob orders 2 to shop
at 225ms client ana sends Ana orders 3 to shop
at 600ms client ana sends Ana moves to Ulm to shop
client bob sends Bob moves to Nice to shop
at 605ms client ana sends Ana orders 4 to shop
client bob sends Bob orders 5 to shop
at 620ms client ana sends Ana moves to Jena to shop
at 625ms client ana sends Ana orders 6 to shop
at 800ms client bob sends Bob orders 7 to shop
at 840ms client bob sends Bob leaves to shop
until 3s`,
  faults: [
    { name: 'Reorder events', lines: 'at 0s reordering 40% on shop -> shipping', on: true },
    {
      name: 'Drop one message in four, so that the shop resends events',
      lines: 'at 0s loss 25% on shop <-> shipping\nat 1200ms loss 0% on shop <-> shipping',
      on: true,
    },
    { name: 'Deliver messages twice', lines: 'at 0s duplication 40% on shop -> shipping' },
  ],
  build(own, onFallback): System {
    const Own = own['Shipping'] as typeof Shipping | undefined;
    const { onEvent } = withReferenceFallback(
      { onEvent: Own && replayWith(Own) },
      { onEvent: replayWith(Shipping) },
      onFallback,
    );
    return {
      nodes: ['shop', 'shipping'],
      program: (node) => (node === 'shop' ? shop : shipping(onEvent)),
      readCommand: (text) => text,
      always: ({ state }) =>
        findViolation((state('shop') as Shop).events, (state('shipping') as ShippingNode).outcomes),
      inTheEnd(_, { state }) {
        const { outcomes } = state('shipping') as ShippingNode;
        const unhandled = ordersIn((state('shop') as Shop).events).find(
          ({ orderId }) => !outcomes.some((each) => each.orderId === orderId),
        );
        return keptUnless(
          unhandled &&
            `Order ${unhandled.orderId} from ${unhandled.userId} and all other events were delivered, but the order was neither shipped nor refunded.`,
        );
      },
    };
  },
};

interface OrderOutcome {
  readonly orderId: number;
  /** Null for a refund. */
  readonly address: string | null;
}

/** A node's state has to be plain data, so each step replays the received events into a new instance. */
const replayWith = (Class: typeof Shipping) => (events: readonly ShopEvent[]) => {
  const outcomes: OrderOutcome[] = [];
  const instance = new Class({
    ship: (orderId, address) => void outcomes.push({ orderId, address }),
    refund: (orderId) => void outcomes.push({ orderId, address: null }),
  });
  for (const event of events) {
    const result: unknown = instance.onEvent({ ...event });
    // `withReferenceFallback` explains that the method can't be `async`.
    if (result instanceof Promise) return result as never;
  }
  return outcomes;
};

const ordersIn = (events: readonly ShopEvent[]): readonly OrderPaid[] =>
  events.filter((event) => event.type === 'OrderPaid');

/** The user's address at each version, starting with version 1. A deletion is null. */
const addressesOf = (userId: string, events: readonly ShopEvent[]): readonly (string | null)[] =>
  events
    .filter((event) => event.type !== 'OrderPaid' && event.userId === userId)
    .map((event) => (event.type === 'UserMoved' ? event.address : null));

/** Parses “Ana moves to Bonn”, “Ana orders 4” or “Ana leaves”. */
function parseEvent(text: string, events: readonly ShopEvent[]): ShopEvent {
  const [userId = '', verb, orderId, address = ''] = text.split(' ');
  const version = addressesOf(userId, events).length;
  if (verb === 'orders')
    return { type: 'OrderPaid', orderId: Number(orderId), userId, userVersion: Math.max(version, 1) };
  return verb === 'moves'
    ? { type: 'UserMoved', userId, version: version + 1, address }
    : { type: 'UserDeleted', userId, version: version + 1 };
}

/** Each order is shipped or refunded once, and goes to an address no older than the order. */
function findViolation(events: readonly ShopEvent[], outcomes: readonly OrderOutcome[]): string | undefined {
  for (const { orderId, userId, userVersion } of ordersIn(events)) {
    const [first, second] = outcomes.filter((each) => each.orderId === orderId);
    if (second) return `Order ${orderId} from ${userId} was shipped or refunded twice.`;
    const recentEnough = addressesOf(userId, events).slice(userVersion - 1);
    if (!first || recentEnough.includes(first.address)) continue;
    return first.address === null
      ? `Order ${orderId} was refunded, but ${userId} hasn’t been deleted.`
      : `Order ${orderId} from ${userId} was shipped to ${first.address}, an address that was already stale when the order was placed.`;
  }
  return undefined;
}

interface Shop {
  readonly events: readonly ShopEvent[];
}

type Message =
  | { readonly kind: 'event'; readonly id: string; readonly event: ShopEvent }
  | { readonly kind: 'acknowledge'; readonly id: string };

const redeliveryDelayMs = 120;

/** Turns each command into an event, and redelivers it until it's acknowledged: at least once, in any order. */
const shop: Program<Shop, Message, string, string> = {
  init: () => ({ events: [] }),
  step(state, input) {
    const deliver = (event: ShopEvent, id: string) => [
      send('shipping', { kind: 'event', id, event } as const),
      setTimer(id, redeliveryDelayMs),
    ];
    if (input.kind === 'request') {
      const event = parseEvent(input.command, state.events);
      const events = [...state.events, event];
      return {
        state: { events },
        effects: [reply(input, 'recorded'), ...deliver(event, `event-${events.length}`)],
      };
    }
    if (input.kind === 'timer') {
      const position = Number(input.timer.slice('event-'.length));
      return { state, effects: deliver(state.events[position - 1]!, input.timer) };
    }
    return { state, effects: input.kind === 'message' ? [cancelTimer(input.message.id)] : [] };
  },
};

interface ShippingNode {
  readonly received: readonly ShopEvent[];
  readonly outcomes: readonly OrderOutcome[];
}

const shipping = (
  outcomesOf: (events: readonly ShopEvent[]) => readonly OrderOutcome[],
): Program<ShippingNode, Message> => ({
  init: () => ({ received: [], outcomes: [] }),
  step(state, input) {
    if (input.kind !== 'message' || input.message.kind !== 'event') return { state, effects: [] };
    const { id, event } = input.message;
    const effects = [send(input.from, { kind: 'acknowledge', id } as const)];
    // The task guarantees that an order arrives once.
    const isDuplicateOrder =
      event.type === 'OrderPaid' && ordersIn(state.received).some(({ orderId }) => orderId === event.orderId);
    if (isDuplicateOrder) return { state, effects };
    const received = [...state.received, event];
    return { state: { received, outcomes: outcomesOf(received) }, effects };
  },
});
