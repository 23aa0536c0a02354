import type { Lane } from '../../../src/figures/lanes/lanes.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { allShops, runShop, parseWorkload } from '../../../src/systems/shop/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './address-change-by-architecture.demo.json' with { type: 'json' };

const paidAt = 450;
const begin = 400;
const end = 560;

/** Ana pays for a lamp and moves. Each architecture reads her address at a different time, so her move reaches some of them too late. */
export default {
  title: 'When each architecture reads the address',
  description:
    'Ana pays for a lamp at 0 ms, and changes her address from Berlin to Bonn. Each row below hers shows when one implementation of the shop ships the lamp, and where to.',
  time: [begin, end],
  timeOf: (at) => `${at - paidAt} ms`.replace('-', '−'),
  fault: {
    label: 'Ana changes her address',
    instruction: 'Drag the address change, and watch which lamps go to Bonn.',
    sign: 'event',
    on: 'Ana',
    start: paidAt + 15,
    from: paidAt - 40,
    to: paidAt + 65,
    step: 5,
  },
  precomputed,
  play({ at }) {
    const workload = parseWorkload(
      [50, 'ana', 'create ana in Berlin, DE'],
      [200, 'ana', 'order 1: lamp for 40.00 by ana'],
      [paidAt, 'ana', 'pay 1'],
      [at, 'ana', 'move ana to Bonn'],
    );
    const lamps = allShops.map((shop) => {
      const [lamp] = runShop(shop, { workload, seed: 3 }).outcome.orders[0]!.parcels;
      return { shop: shop.name.replace('-', ' ').replace('cqrs', 'CQRS'), to: lamp!.address, at: lamp!.at };
    });
    const late = lamps.filter(({ to }) => to !== 'Bonn');
    const after =
      at < paidAt
        ? `She changed her address ${paidAt - at} ms before paying.`
        : `She changed her address ${at - paidAt} ms after paying.`;
    return {
      isBroken: late.length > 0,
      headline:
        late.length === 0
          ? 'All five lamps go to Bonn.'
          : late.length === lamps.length
            ? 'All five lamps go to Berlin.'
            : `${late.length === 1 ? 'One lamp goes' : `${late.length} of 5 lamps go`} to Berlin.`,
      why:
        late.length === 0 || late.length === lamps.length
          ? after
          : `${after} ${formatSubject(late.map(({ shop }) => shop))} used the old address.`,
      draw: () => ({
        messages: [],
        lanes: [
          {
            name: 'Ana',
            bands: [
              { from: begin, to: at, words: 'Berlin' },
              { from: at, to: end, words: 'Bonn' },
            ],
          },
          ...lamps.map(({ shop, to, at }): Lane => ({
            // A phone has room for half of the longest word.
            name: shop.replace('notification', 'notifi\u00adcation'),
            bands: [{ from: at, to: end, words: to, tone: to === 'Bonn' ? 'good' : 'wrong' }],
          })),
        ],
      }),
    };
  },
} satisfies Demo;

/** `Carried state and command sourcing` */
const formatSubject = (names: readonly string[]): string => {
  const words = formatList(names);
  return words[0]!.toUpperCase() + words.slice(1);
};
