import { bandsFrom, eventsFrom, stackRows } from '../../../src/figures/lanes/bands.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './stale-local-copy.demo.json' with { type: 'json' };

const time = [70, 280] as const;
const moveAt = 100;
const payAt = 130;

interface User {
  readonly version: number;
  readonly address: string;
}
const oldUser: User = { version: 1, address: 'Berlin' };
const newUser: User = { version: 2, address: 'Kiel' };

/** Shipping reads the address from a local copy, which can be stale. */
export default {
  title: 'Shipping from a stale local copy',
  description:
    'Ana changes her address from Berlin (version 1) to Kiel (version 2), and then pays for a lamp. The shipping service uses its local copy of her address.',
  time,
  fault: {
    label: 'Address update arrives',
    instruction: 'Drag the address update to a time at which the lamp goes to Kiel.',
    sign: 'event',
    on: 'Shipping service',
    start: 190,
    from: 105,
    to: 200,
    step: 5,
  },
  seedVariation: 'In those runs, OrderPaid takes 5 to 40 ms, and the address update is up to 40 ms later.',
  precomputed,
  play({ at: baseAt, isFixed, seed }) {
    const random = seededRandom(seed);
    const at = baseAt + (seed === 0 ? 0 : random.integer(41));
    const copyAt = (now: Time) => (now < at ? oldUser : newUser);
    const orderArrives = payAt + (seed === 0 ? 22 : 5 + random.integer(36));
    // BEGIN DISPLAYED CODE
    function ship(copy: User, userVersion: number) {
      if (isFixed && copy.version < userVersion) return 'wait';
      return copy.address;
    }
    // END DISPLAYED CODE
    // The order service saw the move before Ana paid, so OrderPaid names the new version.
    const { version } = newUser;
    const mustWait = ship(copyAt(orderArrives), version) === 'wait';
    const shipsAt = mustWait ? at : orderArrives;
    const address = ship(copyAt(shipsAt), version);
    const isBroken = address !== newUser.address;
    return {
      isBroken,
      headline: `The lamp goes to ${address}.`,
      why: isBroken
        ? 'OrderPaid arrived before the address update, so the local copy was stale. Shipping saw no error.'
        : mustWait
          ? `The order names version ${version}, but the copy had version ${oldUser.version}, so shipping waited for the update.`
          : 'The address update had arrived by the time OrderPaid did, so the local copy was current.',
      draw: () => ({
        lanes: [
          { name: 'User service', bands: addresses(moveAt, '') },
          {
            name: 'Shipping service',
            bands: stackRows(
              addresses(at, 'copy: '),
              bandsFrom(time, [
                [orderArrives, 'waits'],
                [shipsAt, { words: `ships to ${address}`, tone: isBroken ? 'wrong' : 'good' }],
              ]),
            ),
          },
          { name: 'Order service', bands: eventsFrom(time, [[payAt, 'Ana pays']]) },
        ],
        messages: [
          { from: 'User service', to: 'Shipping service', at: [moveAt, at], words: 'address update' },
          { from: 'Order service', to: 'Shipping service', at: [payAt, orderArrives], words: 'OrderPaid' },
        ],
      }),
    };
  },
} satisfies Demo;

/** Ana’s address before and after the given time. */
const addresses = (changesAt: Time, prefix: string) =>
  bandsFrom(time, [
    [time[0], prefix + oldUser.address],
    [changesAt, { words: prefix + newUser.address, tone: 'filled' }],
  ]);
