import { bandsFrom, eventsFrom } from '../../../src/figures/lanes/bands.ts';
import type { Lane } from '../../../src/figures/lanes/lanes.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './address-change-by-architecture.demo.json' with { type: 'json' };

const paidAt = 450;
const time = [400, 560] as const;
const [earliest, latest, step] = [paidAt - 40, paidAt + 65, 5];

/** When each implementation reads the address. A change after `cutoff` is too late. */
const shops = [
  { shop: 'notification', reads: 'reads it after an order query', cutoff: paidAt + 47.5 },
  { shop: 'carried state', reads: 'reads a copy on payment', cutoff: paidAt - 2.5 },
  { shop: 'event sourcing', reads: 'reads a copy after packing', cutoff: paidAt + 37.5 },
  { shop: 'command sourcing', reads: 'reads it on payment', cutoff: paidAt + 2.5 },
  { shop: 'CQRS', reads: 'reads it after packing', cutoff: paidAt + 47.5 },
];

/** Ana pays for a lamp and moves. Each architecture reads her address at a different time, so her move reaches some of them too late. */
export default {
  title: 'When each architecture reads the address',
  description:
    'Ana pays for a lamp, and changes her address from Berlin to Bonn. Each implementation of the shop reads the address once, at a different step. The later it reads, the longer a change is still in time. The times are illustrative.',
  time,
  timeOf: (at) => `${at - paidAt} ms`.replace('-', '−'),
  fault: {
    label: 'Ana changes her address',
    instruction: 'Drag the address change, and watch which lamps go to Bonn.',
    sign: 'event',
    on: 'Ana’s address',
    start: paidAt + 15,
    from: earliest,
    to: latest,
    step,
  },
  precomputed,
  play({ at }) {
    const late = shops.filter(({ cutoff }) => at > cutoff);
    const when =
      at === paidAt
        ? 'as she paid'
        : `${Math.abs(at - paidAt)} ms ${at < paidAt ? 'before' : 'after'} paying`;
    const lateShops =
      late.length === shops.length ? 'every implementation' : formatList(late.map(({ shop }) => shop));
    return {
      isBroken: late.length > 0,
      headline:
        late.length === 0
          ? 'All five lamps go to Bonn.'
          : late.length === shops.length
            ? 'All five lamps go to Berlin.'
            : `${late.length === 1 ? 'One lamp goes' : `${late.length} of 5 lamps go`} to Berlin.`,
      why:
        late.length === 0
          ? `She changed her address ${when}. Every implementation reads it after the change has arrived.`
          : `She changed her address ${when}. That’s too late for ${lateShops}, which read${late.length % shops.length > 1 ? '' : 's'} the address before the change arrives.${late.length < shops.length ? ' The others read it after further steps, and so see Bonn.' : ''}`,
      draw: () => ({
        messages: [],
        lanes: [
          { name: 'Ana', bands: eventsFrom(time, [[paidAt, 'pays']]) },
          ...shops.map(({ shop, reads, cutoff }): Lane => ({
            name: shop[0]!.toUpperCase() + shop.slice(1),
            statuses: [{ at: time[0], words: reads }],
            bands: bandsFrom(time, [
              [time[0], at < cutoff ? { words: 'in time: to Bonn', tone: 'good' } : 'in time'],
              [cutoff, at > cutoff ? { words: 'too late: to Berlin', tone: 'wrong' } : 'too late'],
            ]),
          })),
          {
            name: 'Ana’s address',
            bands: bandsFrom(time, [
              [time[0], 'Berlin'],
              [at, { words: 'Bonn', tone: 'filled' }],
            ]),
          },
        ],
      }),
    };
  },
} satisfies Demo;
