import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import { hash32 } from '../../../src/lib/data/fnv1a.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './divergence-digest.demo.json' with { type: 'json' };

/** The last entry of the day, which frees all seats. The time axis counts entries: entry 3 lasts from 3 to 4. */
const close = 12;
/** The first entry that n3 responds to, because the leader, n1, has crashed. */
const failoverIn = (run: number) => (run === 0 ? 9 : 9 + (run % 3));

interface Entry {
  readonly who: string;
  readonly cancels: boolean;
}

interface Ticket {
  readonly who: string;
  readonly seat: number;
}

/** Two replicas apply the same log, and one restarts from a snapshot that sorts the free seats. */
export default {
  title: 'Divergence and a nightly state check',
  description:
    'Replicas n1 and n3 apply the same log of bookings and cancellations. “Ana 1” means that Ana gets seat 1. n3 restarts from a snapshot, and responds to customers once the leader, n1, has crashed. Entry 12 frees all seats.',
  time: [1, close + 1],
  timeOf: (at) => `entry ${at}`,
  prediction: {
    id: 'midnight',
    question:
      'n1 restarts and catches up. The check compares a digest (a hash) of each replica’s state as of entry 12. What does it find?',
    at: close,
    answers: [
      {
        id: 'n3-differs-because-it-has-sold-other-seats',
        answer: 'n3 differs, because it sold different seats',
        reason: 'It did, but entry 12 frees every seat, so its state no longer shows that.',
        on: 'n3',
      },
      {
        id: 'n1-differs-because-it-has-missed-the-end',
        answer: 'n1 differs, because it missed the last entries',
        reason:
          'n1 is only behind. Digests are compared at the same log index, so the check waits until it has caught up.',
        on: 'n1',
      },
      {
        id: 'nothing-the-three-digests-are-equal',
        answer: 'Nothing, because the digests are equal',
        reason:
          'All seats are free on every replica. The states have converged, but the duplicate ticket has already been issued.',
        isRight: true,
        on: 'check',
      },
    ],
  },
  fault: {
    label: 'n3 restarts',
    instruction: 'Drag the restart to an entry at which no seat is sold twice.',
    sign: 'event',
    on: 'n3',
    start: 8,
    from: 4,
    to: 8,
    step: 1,
  },
  seedVariation: 'In those runs, the cancellations and n1’s crash come at other times.',
  precomputed,
  play({ at, isFixed, seed }) {
    const log = generateLog(seed);
    const n1Fails = failoverIn(seed);
    const n1 = applyLog(log, Infinity, isFixed);
    const n3 = applyLog(log, at, isFixed);
    const shared = findDoubleBooking(log, n1.answers, n3.answers, n1Fails);
    const isFound = n1.digest !== n3.digest;
    return {
      isBroken: shared !== undefined && !isFound,
      ...(isFound
        ? {
            headline: 'The check detects the divergence.',
            why: 'The states are equal again, but n1 and n3 computed different responses, so their digests differ and the check raises an alert.',
          }
        : shared
          ? {
              headline: `${shared.join(' and ')} have the same seat.`,
              why: 'Entry 12 frees all seats on every replica, so the check finds nothing.',
            }
          : {
              headline: 'No seat is sold twice.',
              why: 'In this run, the responses that reached customers don’t conflict.',
            }),
      draw: () => ({
        lanes: [
          { ...laneOf('n1', log, n1.answers.slice(0, n1Fails - 1)), downtime: [[n1Fails, close + 1]] },
          { ...laneOf('n3', log, n3.answers), downtime: [[at - 0.15, at + 0.15]] },
          {
            name: 'check',
            bands: [
              {
                ...{ from: close, to: close + 1 },
                words: isFound ? 'differ' : 'equal',
                tone: isFound ? 'wrong' : 'good',
              },
            ],
          },
        ],
        messages: [],
      }),
    };
  },
} satisfies Demo;

const people = ['Ana', 'Ben', 'Cem', 'Dan', 'Eve', 'Fay', 'Gus', 'Hal', 'Ida', 'Jan', 'Kim'];
const seats = [1, 2, 3, 4, 5, 6];

/** The entries before the last one. Customers cancel in the order in which they booked. */
function generateLog(seed: number): readonly Entry[] {
  const random = seededRandom(seed);
  const cancels = (index: number, has: number) =>
    has > 0 && (seed === 0 ? [4, 6, 10].includes(index) : has === seats.length || random.chance(0.3));
  let [booked, cancelled] = [0, 0];
  return Array.from({ length: close - 1 }, (_, index): Entry => {
    if (cancels(index + 1, booked - cancelled)) return { who: people[cancelled++]!, cancels: true };
    return { who: people[booked++]!, cancels: false };
  });
}

/** Mirrors the lesson’s example. @param restart the replica restarts before this entry */
function applyLog(log: readonly Entry[], restart: number, isFixed: boolean) {
  let free = seats;
  let sold: readonly Ticket[] = [];
  let digest = 0;
  const hash = (digest: number, next: unknown) => hash32(String(next), digest);
  function apply({ who, cancels }: Entry): number {
    if (cancels) {
      const { seat } = sold.find((ticket) => ticket.who === who)!;
      [free, sold] = [[...free, seat], sold.filter((ticket) => ticket.who !== who)];
      return seat;
    }
    const [seat, ...others] = free;
    [free, sold] = [others, [...sold, { who, seat: seat! }]];
    return seat!;
  }
  // BEGIN DISPLAYED CODE
  function respond(entry: Entry) {
    const seat = apply(entry);
    if (isFixed) digest = hash(digest, seat);
    return seat;
  }
  // END DISPLAYED CODE
  const answers = log.map((entry, index) => {
    // The snapshot stores the free seats sorted.
    if (index + 1 === restart) free = free.toSorted();
    return respond(entry);
  });
  // The digest also covers the final state, in which all seats are free.
  return { answers, digest: hash(digest, seats) };
}

/** Two customers who hold tickets for the same seat, if any. */
function findDoubleBooking(
  log: readonly Entry[],
  n1: readonly number[],
  n3: readonly number[],
  n1Fails: number,
) {
  let tickets: readonly Ticket[] = [];
  for (const [index, { who, cancels }] of log.entries()) {
    const seat = (index + 1 < n1Fails ? n1 : n3)[index]!;
    const other = tickets.find((ticket) => ticket.seat === seat);
    if (!cancels && other) return [other.who, who];
    tickets = cancels ? tickets.filter((ticket) => ticket.who !== who) : [...tickets, { who, seat }];
  }
  return undefined;
}

const laneOf = (name: string, log: readonly Entry[], answers: readonly number[]): Lane => ({
  name,
  bands: [
    ...answers.map((seat, index): LaneStateBand => {
      const { who, cancels } = log[index]!;
      const at = { from: index + 1, to: index + 2 };
      return cancels ? { ...at, words: 'cancel' } : { ...at, words: `${who} ${seat}` };
    }),
    ...(answers.length < log.length ? [] : [{ from: close, to: close + 1, words: 'free' }]),
  ],
});
