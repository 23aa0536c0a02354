import {
  shipping as reference,
  type Heard,
  type OrderEvent,
  type Parcel,
  type Said,
} from '#solution/events/order-shipping';
import { keptUnless, persist, reply, send, type Program, type System, type Trace } from '#course/sim';
import { dedupeFallbackReports, withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem, LearnerExports } from '#systems/harness/exercise-system';
import { eventSource, type EventSourceState } from '#systems/harness/events/event-source';

export const system: ExerciseSystem = {
  about: 'OrderPaid has only an order ID. Your shipping service queries two other services for the address.',
  runsOn: ['shipping'],
  does: 'queries for the details, ships each paid order, and announces it',
  scenario: `seed 1
latency 5ms to 20ms
at 50ms client ana sends place 1 to bus
at 60ms client ana sends pay 1 to bus
at 100ms client bo sends pay 2 to bus
at 150ms client eve sends pay 3 to bus
at 200ms client ana sends pay 4 to bus
at 210ms client ana sends cancel 4 to orders
client ana sends cancel 4 to bus
at 300ms client bo sends pay 5 to bus
until 8s`,
  faults: [
    {
      name: 'Drop one message in four',
      lines:
        'at 0s loss 25% on bus <-> shipping\nloss 25% on orders <-> shipping\nloss 25% on users <-> shipping\nat 2s loss 0% on bus <-> shipping\nloss 0% on orders <-> shipping\nloss 0% on users <-> shipping',
      on: true,
    },
    {
      name: 'Deliver messages twice',
      lines:
        'at 0s duplication 40% on bus <-> shipping\nduplication 40% on orders <-> shipping\nduplication 40% on users <-> shipping',
    },
    {
      name: 'Crash shipping between two effects',
      lines:
        'at 65ms crash shipping before append\nat 300ms restart shipping\nat 310ms crash shipping after append\nat 700ms restart shipping\nat 1500ms restart shipping\nat 2500ms restart shipping',
      on: true,
    },
    {
      name: 'Stop orders and users for a while',
      lines: 'at 80ms stop orders\nstop users\nat 900ms restart orders\nrestart users',
    },
  ],
  build(own, onFallback): System {
    const reportFallback = dedupeFallbackReports(onFallback);
    const shipping = withReferenceFallback((own['shipping'] ?? {}) as LearnerExports, reference, () =>
      reportFallback('shipping'),
    );
    const programs: Readonly<Record<string, Program<unknown, unknown>>> = {
      bus: eventSource('shipping', parseEvent),
      orders,
      users,
      shipping,
    };
    return {
      nodes: Object.keys(programs),
      program: (node) => programs[node]!,
      readCommand: (text) => text,
      inTheEnd: (trace, { state }) =>
        keptUnless(findViolation(trace, state('bus') as EventSourceState<OrderEvent>)),
    };
  },
};

const types = { place: 'OrderPlaced', pay: 'OrderPaid', cancel: 'OrderCancelled' } as const;

/** Parses “pay 1”. */
const parseEvent = (text: string): OrderEvent => {
  const [verb, order] = text.split(' ');
  return { type: types[verb as keyof typeof types], data: { order: Number(order) } };
};

const userOf: Readonly<Record<number, string>> = { 1: 'ana', 2: 'bo', 3: 'eve', 4: 'ana', 5: 'bo' };
/** Eve has deleted her account. */
const addresses: Readonly<Record<string, string>> = { ana: 'Berlin', bo: 'Paris' };

const orders: Program<readonly number[], Heard | Said, string, string> = {
  init: () => [],
  step(cancelled, input) {
    if (input.kind === 'start')
      return { state: (input.disk['cancelled'] ?? []) as readonly number[], effects: [] };
    if (input.kind === 'request') {
      const state = [...cancelled, parseEvent(input.command).data.order];
      return { state, effects: [persist('cancelled', state), reply(input, 'cancelled')] };
    }
    if (input.kind !== 'message' || input.message.kind !== 'ask-order')
      return { state: cancelled, effects: [] };
    const { order } = input.message;
    const user = userOf[order];
    const found = user ? ({ status: cancelled.includes(order) ? 'cancelled' : 'paid', user } as const) : null;
    return { state: cancelled, effects: [send(input.from, { kind: 'order', order, found })] };
  },
};

const users: Program<null, Heard | Said> = {
  init: () => null,
  step(state, input) {
    if (input.kind !== 'message' || input.message.kind !== 'ask-user') return { state, effects: [] };
    const { order, user } = input.message;
    const address = addresses[user];
    return {
      state,
      effects: [send(input.from, { kind: 'user', order, found: address ? { address } : null })],
    };
  },
};

/** Each paid order is shipped once, to the right address, unless shipping knows that it's canceled. */
function findViolation(
  { events: traceEvents }: Trace,
  { events, kept }: EventSourceState<OrderEvent>,
): string | undefined {
  const messages = new Map<number, Heard>();
  const cancelled = new Set<number>();
  const sent = new Set<number>();
  for (const event of traceEvents) {
    if (event.kind === 'send') {
      messages.set(event.id, event.message as Heard);
      const outgoing = event.message as Said;
      const order = outgoing.kind === 'publish' ? Number(outgoing.id.split('-')[1]) : undefined;
      if (order !== undefined && !sent.has(order))
        return `Shipping published OrderShipped for order ${order} before shipping it.`;
    }
    if (event.kind === 'deliver' && event.node === 'shipping') {
      const message = messages.get(event.id)!;
      if (message.kind === 'event' && message.event.type === 'OrderCancelled')
        cancelled.add(message.event.data.order);
      if (message.kind === 'order' && message.found?.status === 'cancelled') cancelled.add(message.order);
    }
    if (event.kind !== 'write' || event.node !== 'shipping' || event.key !== 'shipments') continue;
    const { order, address } = event.value as Parcel;
    if (sent.has(order)) return `Order ${order} was shipped twice.`;
    if (cancelled.has(order))
      return `Order ${order} was shipped, although the shipping service knew that it was canceled.`;
    if (address !== addresses[userOf[order]!])
      return `Order ${order} was shipped to ${address}, which isn’t the user’s address.`;
    sent.add(order);
  }
  for (const {
    type,
    data: { order },
  } of events) {
    if (type !== 'OrderPaid' || !addresses[userOf[order]!]) continue;
    if (!sent.has(order) && !cancelled.has(order)) return `Order ${order} is paid, but was never shipped.`;
    if (sent.has(order) && !kept.includes(`shipped-${order}`))
      return `Order ${order} was shipped, but the bus never received OrderShipped.`;
  }
  return undefined;
}
