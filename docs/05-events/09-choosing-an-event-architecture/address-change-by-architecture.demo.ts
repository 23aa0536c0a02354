import { bandsFrom, eventsFrom } from '../../../src/figures/lanes/bands.ts';
import type { Lane } from '../../../src/figures/lanes/lanes.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './address-change-by-architecture.demo.json' with { type: 'json' };

const paidAt = 450;
const time = [400, 560] as const;
const [earliest, latest, step] = [paidAt - 40, paidAt + 65, 5];

/** Both shops read the address at the same time, but a change takes 20 ms to reach a copy. */
const shops = [
  { name: 'Today’s shop', reads: 'queries the owner', cutoff: paidAt + 47.5 },
  { name: 'The proposal', reads: 'reads its copy', cutoff: paidAt + 27.5 },
];

/** The headline and its cause, by the number of shops for which the change is too late. */
const outcomes = [
  [
    'Both lamps go to Bonn.',
    'The change reaches the user service and the copy before shipping reads either.',
  ],
  [
    'The proposal sends the lamp to Berlin.',
    'The user service has the change when shipping reads the address, but the copy doesn’t yet.',
  ],
  ['Both lamps go to Berlin.', 'Both shops have already read the address.'],
] as const;

export default {
  title: 'A query and a local copy',
  description:
    'Ana pays for a lamp, and changes her address from Berlin to Bonn. After packing, today’s shop queries the user service for the address, and the proposal reads its own copy. The times are illustrative.',
  time,
  timeOf: (at) => `${at - paidAt} ms`.replace('-', '−'),
  fault: {
    label: 'Ana changes her address',
    instruction: 'Drag the address change, and watch which lamps go to Bonn.',
    sign: 'event',
    on: 'Ana’s address',
    start: paidAt + 55,
    from: earliest,
    to: latest,
    step,
  },
  precomputed,
  play({ at }) {
    const late = shops.filter(({ cutoff }) => at > cutoff).length;
    const [headline, cause] = outcomes[late]!;
    const when =
      at === paidAt
        ? 'as she paid'
        : `${Math.abs(at - paidAt)} ms ${at < paidAt ? 'before' : 'after'} paying`;
    return {
      isBroken: late > 0,
      headline,
      why: `She changed her address ${when}. ${cause}`,
      draw: () => ({
        messages: [],
        lanes: [
          { name: 'Ana', bands: eventsFrom(time, [[paidAt, 'pays']]) },
          ...shops.map(({ name, reads, cutoff }): Lane => ({
            name,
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
