import { bandsFrom } from '../../../src/figures/lanes/bands.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, runScenario } from '../../../src/sim/index.ts';
import { shopSystem } from '../../../src/figures/diagram/shop-diagram-parts.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './thin-event-producer-crash.demo.json' with { type: 'json' };

const shop = shopSystem('thin');
const [orders, shipping] = ['Order service', 'Shipping service'];
const outage = 100;
const time = [90, 370] as const;

/** A thin event makes its consumer depend on the producer's availability. */
export default {
  title: 'The producer crashes after publishing a thin event',
  description:
    'Ana pays for a lamp. The order service publishes OrderPaid, which contains only the order ID, and then crashes for 100 ms. The shipping service stays up.',
  time,
  prediction: {
    id: 'producer-is-down',
    question:
      'The shipping service has received OrderPaid, and the order service is down. When does the lamp ship?',
    at: 160,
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
    on: orders,
    start: 150,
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
        after ${outage}ms restart orders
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
        ? 'The event has only the order ID, so shipping has to query the order service. That query is lost in the crash, and shipping waits until the order service is back.'
        : 'The order service responded to the query before it crashed.',
      draw() {
        const { lanes, messages } = lanesFromTrace(trace, {
          names: { orders, shipping },
          time,
          via: 'bus',
          labelMessage(message, { sentAt }) {
            const { kind, event } = message as ShopMessage;
            if (kind === 'row-query') return 'query';
            if (kind === 'row-response') return { words: isLate ? 'details' : '', isReply: true };
            return event?.type === 'OrderPaid' && sentAt < at + outage ? 'OrderPaid' : undefined;
          },
        });
        const notifiedAt = messages[0]!.at[1];
        const hasDetailsAt = messages.find(({ isReply, isLost }) => isReply && !isLost)?.at[1] ?? time[1];
        const bands = bandsFrom(time, [
          [time[0], 'idle'],
          [notifiedAt, isLate ? 'waits for the order’s details' : undefined],
          [hasDetailsAt, isLate ? { words: 'ships late', tone: 'wrong' } : { words: 'ships', tone: 'good' }],
        ]);
        return {
          lanes: [
            {
              ...lanes[0]!,
              bands: bandsFrom(time, [
                [time[0], 'up'],
                [at, undefined],
                [at + outage, 'up'],
              ]),
            },
            { name: shipping, bands },
          ],
          messages,
        };
      },
    };
  },
} satisfies Demo;

interface ShopMessage {
  readonly kind?: string;
  readonly event?: { readonly type: string };
}
