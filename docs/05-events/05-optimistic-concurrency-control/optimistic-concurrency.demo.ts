import type { Lane, Lanes, LaneMessage } from '../../../src/figures/lanes/lanes.ts';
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
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './optimistic-concurrency.demo.json' with { type: 'json' };

const end = 150;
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
  legend: { pending: 'not sold' },
  time: [0, end],
  fault: {
    label: 'Bob’s request reads',
    instruction: 'Drag Bob’s read to a time at which the lamp is sold only once.',
    sign: 'request',
    on: 'Bob’s request',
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
      { customer: 'Ana', reads: anaReadsAt, writes: anaReadsAt + anaDuration },
      { customer: 'Bob', reads: at, writes: at + bobDuration },
    ] as const;
    const sales = sell(purchases, isFixed);
    const isBroken = sales.filter(({ result }) => result === 'sold').length > 1;
    return {
      isBroken,
      headline: isBroken ? 'One lamp, sold to two people.' : 'The lamp is sold once.',
      why: isBroken
        ? 'Both requests read a stock of 1. The second append is based on a stale read, and nothing checks it.'
        : sales.some(({ result }) => result === 'no')
          ? 'The stream has changed since the second request read it, so its append fails with a version conflict.'
          : 'Bob’s request read the stock after Ana’s sale was recorded.',
      draw: () => draw(sales),
    };
  },
} satisfies Demo;

interface Purchase {
  readonly customer: Customer;
  readonly reads: Time;
  readonly writes: Time;
}

interface Sale extends Purchase {
  /** The stock that the request read. If it is 0, the request appends nothing. */
  readonly stockRead: number;
  readonly result?: 'sold' | 'no';
}

/** @returns the sales in the order in which the requests append */
function sell(purchases: readonly Purchase[], isFixed: boolean): readonly Sale[] {
  const arrived = { event: { type: 'LampArrived', data: {} }, metadata: { id: 'lamp' } } as const;
  let store: EventStore<Change> = emptyStore;
  write(arrived, 0);
  const storeVersions = [{ from: 0, list: store }];
  return purchases
    .toSorted((one, other) => one.writes - other.writes)
    .map((purchase) => {
      const { list: then } = storeVersions.findLast(({ from }) => from <= purchase.reads)!;
      const seen = rehydrate(stock, readStream(then, 'lamps'));
      const decision = tryDecide(stock, seen.state, purchase.customer);
      const sale = { ...purchase, stockRead: seen.state };
      if (decision.kind === 'rejected') return sale;
      // BEGIN DISPLAYED CODE
      function expectedVersion(): ExpectedVersion {
        if (isFixed) return seen.version;
        return 'any';
      }
      // END DISPLAYED CODE
      const isSold = write(
        { event: decision.events[0]!, metadata: { id: purchase.customer } },
        expectedVersion(),
      );
      storeVersions.push({ from: purchase.writes + delay, list: store });
      return { ...sale, result: isSold ? 'sold' : 'no' };
    });

  function write(event: NewEvent<Change>, expected: ExpectedVersion): boolean {
    const result = append(store, 'lamps', [event], expected);
    if (result.kind === 'appended') store = result.store;
    return result.kind === 'appended';
  }
}

function draw(sales: readonly Sale[]): Lanes {
  const left = [0, ...sales.flatMap(({ result, writes }) => (result === 'sold' ? [writes + delay] : []))];
  const isOversold = left.length > 2;
  const laneOf = (name: Customer): Lane => {
    const { reads, writes, result } = sales.find(({ customer }) => customer === name)!;
    const respondedAt = result ? writes + 2 * delay : reads + delay;
    return {
      name: `${name}’s request`,
      bands: [
        ...(result ? [{ from: reads + delay, to: respondedAt, words: 'read 1' }] : []),
        result === 'sold'
          ? { from: respondedAt, to: end, words: 'sold', tone: isOversold ? 'wrong' : 'good' }
          : { from: respondedAt, to: end, words: 'rejected', isUnsure: true },
      ],
    };
  };
  return {
    lanes: [
      laneOf('Ana'),
      {
        name: 'stock',
        bands: left.map((from, sold) => ({
          ...{ from, to: left[sold + 1] ?? end, words: ['1 lamp', '0 lamps', '−1 lamps'][sold]! },
          tone: ([undefined, 'filled', 'wrong'] as const)[sold],
        })),
      },
      laneOf('Bob'),
    ],
    messages: sales.flatMap(({ customer, reads, writes, stockRead, result }): LaneMessage[] => {
      const lane = `${customer}’s request`;
      const read = { from: 'stock', to: lane, at: [reads, reads + delay], words: String(stockRead) } as const;
      if (!result) return [read];
      const arrives = writes + delay;
      return [
        read,
        { from: lane, to: 'stock', at: [writes, arrives], words: 'append' },
        {
          from: 'stock',
          to: lane,
          at: [arrives, arrives + delay],
          words: result === 'no' ? 'conflict' : '',
          ...(result === 'no' && { tone: 'wrong' }),
        },
      ];
    }),
  };
}
