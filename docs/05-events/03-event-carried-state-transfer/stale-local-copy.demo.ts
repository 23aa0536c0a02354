import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './stale-local-copy.demo.json' with { type: 'json' };

const time = [90, 250] as const;
const end = time[1];
const moveAt = 100;
const payAt = 130;

interface User {
  readonly version: number;
  readonly address: string;
}
const before: User = { version: 1, address: 'Berlin' };
const after: User = { version: 2, address: 'Kiel' };
const labelOf = ({ version, address }: User) => `v${version} ${address}`;

/** Shipping reads the address from a local copy, which can be stale. */
export default {
  title: 'Shipping from a stale local copy',
  description:
    'Ana changes her address from Berlin (version 1) to Kiel (version 2), and then pays for a lamp. The shipping service uses its local copy of her address.',
  legend: { message: 'event' },
  time,
  fault: {
    label: 'Address update arrives',
    instruction: 'Drag the address update to a time at which the lamp goes to Kiel.',
    sign: 'event',
    on: 'shipping',
    start: 190,
    from: 105,
    to: 200,
    step: 5,
  },
  seedVariation: 'In those runs, OrderPaid takes 5 to 40 ms, and the address update is up to 40 ms later.',
  precomputed,
  play({ at: dragged, isFixed, seed }) {
    const random = seededRandom(seed);
    const at = dragged + (seed === 0 ? 0 : random.integer(41));
    const copyAt = (now: Time) => (now < at ? before : after);
    const orderArrives = payAt + (seed === 0 ? 20 : 5 + random.integer(36));
    // BEGIN DISPLAYED CODE
    function ship(copy: User, userVersion: number) {
      if (isFixed && copy.version < userVersion) return 'wait';
      return copy.address;
    }
    // END DISPLAYED CODE
    // The order service saw the move before Ana paid, so OrderPaid names the new version.
    const { version } = after;
    const mustWait = ship(copyAt(orderArrives), version) === 'wait';
    const shipsAt = mustWait ? at : orderArrives;
    const address = ship(copyAt(shipsAt), version);
    const parcel = {
      layer: { nth: 1, of: 2 },
      words: `to ${address}`,
      tone: address === after.address ? ('good' as const) : ('wrong' as const),
    };
    return {
      isBroken: address !== after.address,
      headline: `The lamp goes to ${address}.`,
      why:
        address !== after.address
          ? 'OrderPaid arrived before the address update, so the local copy was stale. Shipping saw no error.'
          : mustWait
            ? `The order names version ${version}, but the copy had version ${before.version}, so shipping waited for the update.`
            : 'The address update arrived before OrderPaid.',
      draw: () => ({
        lanes: [
          { name: 'users', bands: bandsOf(moveAt) },
          {
            name: 'shipping',
            bands: [
              ...bandsOf(at).map((band) => ({ ...band, layer: { nth: 0, of: 2 } })),
              ...(mustWait ? [{ ...parcel, from: orderArrives, to: at, words: 'waits' }] : []),
              { ...parcel, from: shipsAt, to: end },
            ],
          },
          { name: 'orders', bands: [{ from: payAt, to: end, words: 'paid' }] },
        ],
        messages: [
          {
            from: 'users',
            to: 'shipping',
            at: [moveAt, at],
            words: labelOf(after),
            tone: toneOf(after.address),
          },
          { from: 'orders', to: 'shipping', at: [payAt, orderArrives], words: 'OrderPaid' },
        ],
      }),
    };
  },
} satisfies Demo;

const toneOf = (address: string) => (address === before.address ? undefined : ('filled' as const));

/** Ana’s address before and after the given time. */
const bandsOf = (changes: Time) => [
  { from: time[0], to: changes, words: labelOf(before), tone: toneOf(before.address) },
  { from: changes, to: end, words: labelOf(after), tone: toneOf(after.address) },
];
