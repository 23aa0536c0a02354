import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, runScenario } from '../../../src/sim/index.ts';
import { notification } from '../../../src/systems/shop/notification.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './thin-event-producer-crash.demo.json' with { type: 'json' };

const shop = notification.system({});
const time = [100, 390] as const;

/** A thin event makes its consumer depend on the producer's availability. */
export default {
  title: 'The producer crashes after publishing a thin event',
  description:
    'Ana pays for a lamp. The order service publishes OrderPaid, which contains only the order ID, and then crashes for 100 ms. The shipping service stays up.',
  time,
  legend: { pending: 'waiting for a response' },
  prediction: {
    id: 'producer-is-down',
    question:
      'The shipping service has received OrderPaid, and the order service is down. When does the lamp ship?',
    at: 165,
    answers: [
      {
        id: 'immediately',
        answer: 'Immediately, because shipping already has the event',
        reason: 'The event has only an order ID. Shipping doesn’t know yet what to send or to whom.',
      },
      {
        id: 'after-the-restart',
        answer: 'After the order service restarts',
        reason: 'Shipping has to query the order service for the details, and retries until it responds.',
        isRight: true,
      },
      {
        id: 'never',
        answer: 'Never, because the crash loses the order',
        reason: 'The order is on the order service’s disk, and shipping retries its query.',
      },
    ],
  },
  fault: {
    label: 'Order service crashes',
    instruction: 'Drag the crash to a time at which the lamp ships without a delay.',
    sign: 'crash',
    on: 'orders',
    start: 160,
    from: 150,
    to: 210,
    step: 5,
  },
  seedVariation: 'In those runs, each message takes 5 to 25 ms.',
  precomputed,
  play({ at, seed }) {
    const { trace } = runScenario(
      shop,
      parseScenario(
        `seed ${seed + 1}
        latency 10ms
        at 10ms client ana sends create ana in Berlin, DE to users
        at 50ms client ana sends order 7: lamp for 40.00 by ana to orders
        at 130ms client ana sends pay 7 to orders
        ${seed === 0 ? '' : 'at 139ms latency 5ms to 25ms'}
        at ${at}ms crash orders
        after 100ms restart orders
        until ${time[1]}ms`,
        shop,
      ),
    );
    const queries = trace.events.filter(
      (event) => event.kind === 'send' && event.node === 'shipping' && event.to === 'orders',
    ).length;
    const isLate = queries > 1;
    return {
      isBroken: isLate,
      headline: isLate ? 'The lamp ships late.' : 'The lamp ships without a delay.',
      why: isLate
        ? `Shipping is healthy, but it has to query the order service ${queries === 2 ? 'twice' : `${queries} times`} before it gets a response.`
        : 'The order service responded to the query before it crashed.',
      draw: () => {
        const { lanes, messages } = lanesFromTrace(trace, {
          names: { users: 'users', shipping: 'shipping', orders: 'orders' },
          time,
          via: 'bus',
          labelMessage: (message) => {
            const { kind, about, event } = message as ShopMessage;
            if (kind === 'ask') return about!.startsWith('order') ? 'get order' : 'get user';
            return kind === 'answer' ? '' : event?.type === 'OrderPaid' ? 'OrderPaid' : undefined;
          },
        });
        return { lanes: lanes.map(withWaiting), messages };
      },
    };
  },
} satisfies Demo;

/** Adds a band for the time during which a service waits for a response. */
function withWaiting(lane: Lane): Lane {
  const { bands: holds, statuses: says = [] } = lane;
  const waits = says.flatMap(({ at, words }, index): LaneStateBand[] =>
    words === 'has to ask' && at < time[1]
      ? [{ from: at, to: says[index + 1]?.at ?? time[1], words: 'waiting', isUnsure: true }]
      : [],
  );
  return {
    ...lane,
    bands: [...holds, ...waits].map((band) => ({ ...band, words: withoutPrefix(band.words) })),
  };
}

/** `Kiel` for `ana: Kiel`. */
const withoutPrefix = (words: string): string => words.replace(/^.*: /, '');

interface ShopMessage {
  readonly kind?: string;
  readonly about?: string;
  readonly event?: { readonly type: string };
}
