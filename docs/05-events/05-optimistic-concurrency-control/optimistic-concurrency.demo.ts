import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lane, LaneMessage, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import {
  append,
  tryDecide,
  emptyStore,
  readStream,
  rehydrate,
  CommandRejected,
  type Decider,
  type DomainEvent,
  type EventStore,
  type ExpectedVersion,
  type NewEvent,
} from '../../../src/systems/events/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './optimistic-concurrency.demo.json' with { type: 'json' };

const time = [0, 160] as const;
const delay = 8;
const anaReadsAt = 15;
/** The time between the read and the append of Bob’s request. */
const bobDuration = 40;

type Change = DomainEvent<'LampArrived', Record<string, never>> | DomainEvent<'LampSold', { to: Customer }>;
type Customer = 'Ana' | 'Bob';

/** The state is the number of lamps that are left. */
const stock: Decider<number, Customer, Change> = {
  initialState: () => 0,
  decide(left, to) {
    if (left < 1) throw new CommandRejected('Out of stock.');
    return [{ type: 'LampSold', data: { to } }];
  },
  evolve: (left, { type }) => (type === 'LampArrived' ? left + 1 : left - 1),
};

/** Two concurrent requests read the same stream, and each appends an event based on what it read. */
export default {
  title: 'Two requests race for the last lamp',
  description:
    'One lamp is left. Ana’s and Bob’s requests each read the stock, and append a LampSold event if they saw a lamp.',
  time,
  fault: {
    label: 'Bob’s request reads',
    instruction: 'Drag Bob’s read to a time at which the lamp is sold only once.',
    sign: 'request',
    on: 'Stock',
    start: 35,
    from: 20,
    to: 85,
    step: 5,
  },
  seedVariation: 'In those runs, Ana’s request takes 20 to 80 ms between its read and its append.',
  precomputed,
  play({ at, isFixed, seed }) {
    const anaDuration = seed === 0 ? 40 : 20 + seededRandom(seed).integer(61);
    const purchases = [
      { customer: 'Ana', readsAt: anaReadsAt, writesAt: anaReadsAt + anaDuration },
      { customer: 'Bob', readsAt: at, writesAt: at + bobDuration },
    ] as const;
    const sales = sell(purchases, isFixed);
    const isBroken = sales.filter(({ result }) => result === 'sold').length > 1;
    return {
      isBroken,
      headline: isBroken ? 'One lamp, sold to two people.' : 'The lamp is sold once.',
      why: isBroken
        ? 'Bob’s request read the stock before Ana’s sale was recorded, so both saw one lamp. Nothing checks that the second append is based on a stale read.'
        : sales.some(({ result }) => result === 'conflict')
          ? `The stock changed after ${sales[1]!.customer}’s request had read it, so that append fails with a version conflict.`
          : 'Bob’s request read the stock after Ana’s sale was recorded.',
      draw: () => draw(sales),
    };
  },
} satisfies Demo;

interface Purchase {
  readonly customer: Customer;
  readonly readsAt: Time;
  readonly writesAt: Time;
}

interface Sale extends Purchase {
  /** Undefined if the request read a stock of 0, and appended nothing. */
  readonly result?: 'sold' | 'conflict';
}

/** @returns the sales in the order in which the requests append */
function sell(purchases: readonly Purchase[], isFixed: boolean): readonly Sale[] {
  const arrived = { event: { type: 'LampArrived', data: {} }, metadata: { id: 'lamp' } } as const;
  let store: EventStore<Change> = emptyStore;
  write(arrived, 0);
  const storeVersions = [{ from: 0, store }];
  return purchases
    .toSorted((one, other) => one.writesAt - other.writesAt)
    .map((purchase) => {
      const storeAtRead = storeVersions.findLast(({ from }) => from <= purchase.readsAt)!.store;
      const snapshot = rehydrate(stock, readStream(storeAtRead, 'lamps'));
      const decision = tryDecide(stock, snapshot.state, purchase.customer);
      if (decision.kind === 'rejected') return purchase;
      // BEGIN DISPLAYED CODE
      function expectedVersion(): ExpectedVersion {
        if (isFixed) return snapshot.version;
        return 'any';
      }
      // END DISPLAYED CODE
      const isSold = write(
        { event: decision.events[0]!, metadata: { id: purchase.customer } },
        expectedVersion(),
      );
      storeVersions.push({ from: purchase.writesAt + delay, store });
      return { ...purchase, result: isSold ? 'sold' : 'conflict' };
    });

  function write(event: NewEvent<Change>, expected: ExpectedVersion): boolean {
    const result = append(store, 'lamps', [event], expected);
    if (result.kind === 'appended') store = result.store;
    return result.kind === 'appended';
  }
}

function draw(sales: readonly Sale[]): Lanes {
  const sold = sales.filter(({ result }) => result === 'sold');
  const laneOf = (name: Customer): Lane => {
    const sale = sales.find(({ customer }) => customer === name)!;
    const { readsAt, writesAt, result } = sale;
    const outcome: LaneChange[1] =
      result === 'conflict'
        ? 'version conflict'
        : sale === sold[0]
          ? 'sold'
          : { words: 'sold again', tone: 'wrong' };
    const changes: LaneChange[] = result
      ? [
          [readsAt + delay, 'saw 1 lamp'],
          [writesAt + delay, outcome],
        ]
      : [[readsAt + delay, 'saw 0 lamps: out of stock']];
    return { name, bands: bandsFrom(time, changes) };
  };
  const stockLevels = sold.map(({ writesAt }, index): LaneChange => [
    writesAt + delay,
    index === 0 ? '0' : { words: '−1', tone: 'wrong' },
  ]);
  return {
    lanes: [
      laneOf('Ana'),
      { name: 'Stock', bands: bandsFrom(time, [[0, '1 lamp'], ...stockLevels]) },
      laneOf('Bob'),
    ],
    messages: sales.flatMap(({ customer, readsAt, writesAt, result }): LaneMessage[] => {
      const read = {
        from: 'Stock',
        to: customer,
        at: [readsAt, readsAt + delay],
        words: 'read',
        isReply: true,
      } as const;
      return result
        ? [read, { from: customer, to: 'Stock', at: [writesAt, writesAt + delay], words: 'append' }]
        : [read];
    }),
  };
}
