import { RevenueByCity, type ShopEvent, type UserService } from '#solution/events/projection';
import { append, keptUnless, reply, send, setTimer, type Program, type System } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';

export const system: ExerciseSystem = {
  about: 'The shop records events, and your projection turns them into revenue by city.',
  scenario: `seed 1
latency 5ms to 30ms
at 50ms client ana sends Ana registers in Berlin to shop
at 100ms client bob sends Bob registers in Kiel to shop
at 200ms client ana sends Ana pays 40 for order 1 to shop
at 300ms client bob sends Bob pays 25 for order 2 to shop
at 400ms client ana sends Ana moves to Bonn to shop
at 500ms client ana sends Ana pays 15 for order 3 to shop
at 900ms client ana sends Ana returns 10 for order 1 to shop
until 3s`,
  faults: [
    {
      name: 'Restart the dashboard, so that it rebuilds its rows',
      lines: 'at 650ms crash dashboard\nat 700ms restart dashboard',
      on: true,
    },
    {
      name: 'Drop every other message, so that the projection lags',
      lines: 'at 0s loss 50% on shop <-> dashboard\nat 1s loss 0% on shop <-> dashboard',
    },
  ],
  build(own, onFallback): System {
    const Own = own['RevenueByCity'] as Projection | undefined;
    const { apply } = withReferenceFallback(
      { apply: Own && replayWith(Own) },
      { apply: replayReference },
      onFallback,
    );
    return {
      nodes: ['shop', 'dashboard'],
      program: (node) => (node === 'shop' ? shop : dashboard(apply)),
      readCommand: (text) => text,
      always: ({ state }) => findWrongRow(state('dashboard') as Dashboard),
      inTheEnd(_, { state }) {
        const applied = (state('dashboard') as Dashboard).deliveries.length;
        const { length } = (state('shop') as Shop).events;
        return keptUnless(
          applied < length ? `The dashboard is stuck at event ${applied} of ${length}.` : undefined,
        );
      },
    };
  },
};

type Projection = new (users: UserService) => RevenueByCity;
type Rows = Readonly<Record<string, number>>;

interface Delivery {
  readonly event: ShopEvent;
  /** What the write model would have answered at the time of the delivery. */
  readonly cities: Readonly<Record<string, string>>;
}

/** A node's state has to be plain data, so each step replays the deliveries into a new instance. */
const replayWith = (Class: Projection) => (deliveries: readonly Delivery[]) => {
  let cities: Delivery['cities'] = {};
  const projection = new Class({ getCity: (user) => cities[user]! });
  for (const delivery of deliveries) {
    cities = delivery.cities;
    const result: unknown = projection.apply({ ...delivery.event });
    // `withReferenceFallback` explains that the method can't be `async`.
    if (result instanceof Promise) return result as never;
  }
  return Object.fromEntries(projection.revenue) as Rows;
};

const replayReference = replayWith(RevenueByCity);

function findWrongRow({ deliveries, rows }: Dashboard): string | undefined {
  const earned = replayReference(deliveries);
  const city = Object.keys({ ...earned, ...rows }).find((each) => (rows[each] ?? 0) !== (earned[each] ?? 0));
  return (
    city &&
    `The dashboard shows €${(rows[city] ?? 0) / 100} for ${city}, but the events that it has applied add up to €${(earned[city] ?? 0) / 100}.`
  );
}

interface Shop {
  readonly events: readonly ShopEvent[];
}

type Message =
  | { readonly kind: 'read'; readonly after: number }
  | { readonly kind: 'events'; readonly after: number; readonly batch: readonly Delivery[] };

const shop: Program<Shop, Message, string, string> = {
  init: () => ({ events: [] }),
  step(state, input) {
    if (input.kind === 'request') {
      const event = parseEvent(input.command);
      if (!isPossible(event, state.events)) return { state, effects: [reply(input, 'rejected')] };
      return {
        state: { events: [...state.events, event] },
        effects: [append('events', event), reply(input, 'recorded')],
      };
    }
    if (input.kind !== 'message') return { state, effects: [] };
    const { after } = input.message;
    const cities = Object.fromEntries(
      state.events.flatMap((event) => ('city' in event ? [[event.user, event.city]] : [])),
    );
    const batch = state.events.slice(after).map((event) => ({ event, cities }));
    return { state, effects: batch.length > 0 ? [send(input.from, { kind: 'events', after, batch })] : [] };
  },
};

/** A shrunk or edited scenario can lack the event that another one depends on. */
function isPossible(event: ShopEvent, events: readonly ShopEvent[]): boolean {
  const earlier = events.filter(({ user }) => user === event.user);
  if (event.type === 'UserRegistered') return earlier.length === 0;
  if (event.type === 'UserMoved') return earlier.length > 0;
  const payment = events.find((each) => each.type === 'OrderPaid' && each.orderId === event.orderId);
  return event.type === 'OrderPaid' ? earlier.length > 0 && !payment : payment?.user === event.user;
}

/** Parses “Ana moves to Bonn” or “Ana pays 40 for order 1”. */
function parseEvent(text: string): ShopEvent {
  const [user = '', verb, euros, city = '', , orderId] = text.split(' ');
  if (verb === 'registers') return { type: 'UserRegistered', user, city };
  if (verb === 'moves') return { type: 'UserMoved', user, city };
  const type = verb === 'pays' ? 'OrderPaid' : 'OrderRefunded';
  return { type, user, orderId: Number(orderId), cents: 100 * Number(euros) };
}

interface Dashboard {
  readonly deliveries: readonly Delivery[];
  readonly rows: Rows;
}

const pollIntervalMs = 100;

/** Keeps its rows only in memory, so a restart is a rebuild. */
const dashboard = (rowsAfter: (deliveries: readonly Delivery[]) => Rows): Program<Dashboard, Message> => ({
  init: () => ({ deliveries: [], rows: {} }),
  step(state, input) {
    const after = state.deliveries.length;
    if (input.kind !== 'message')
      return { state, effects: [send('shop', { kind: 'read', after }), setTimer('poll', pollIntervalMs)] };
    if (input.message.kind !== 'events' || input.message.after !== after) return { state, effects: [] };
    const deliveries = [...state.deliveries, ...input.message.batch];
    return { state: { deliveries, rows: rowsAfter(deliveries) }, effects: [] };
  },
});
