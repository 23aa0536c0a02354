import { bandsFrom, stackRows, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { hash32 } from '../../../src/lib/data/fnv1a.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './divergence-digest.demo.json' with { type: 'json' };

/** The last entry of the day, which frees all seats. */
const closeAt = 12;
/** The time axis counts entries, and starts late in the day. Entry 8 lasts from 7.5 to 8.5. */
const time = [6.5, closeAt + 0.6] as const;
/** The first entry that n3 responds to, because the leader, n1, has crashed. */
const failoverIn = (seed: number) => (seed === 0 ? 9 : 10);

interface Entry {
  readonly customer: string;
  readonly cancels: boolean;
}

interface Ticket {
  readonly customer: string;
  readonly seat: number;
}

/** Two replicas apply the same log, and one restarts from a snapshot that sorts the free seats. */
export default {
  title: 'Divergence and a nightly state check',
  description:
    'n1 and n3 apply the same log of bookings, and the lanes show which seat each assigns. Only the leader responds to customers. n3 restarts from a snapshot that reorders the free seats, and later takes over from n1. The last entry frees all seats.',
  time,
  timeOf: (at) => `entry ${Math.ceil(at)}`,
  prediction: {
    id: 'midnight',
    question:
      'n1 restarts and catches up. The check compares a digest (a hash) of each replica’s state as of entry 12. What does it find?',
    at: closeAt - 0.5,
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
      },
    ],
  },
  fault: {
    label: 'n3 restarts',
    instruction: 'Drag the restart to an entry at which no seat is sold twice.',
    sign: 'event',
    on: 'n3',
    start: 7.5,
    from: 6.5,
    to: 8.5,
    step: 1,
  },
  seedVariation: 'In those runs, the cancellations and n1’s crash come at other times.',
  precomputed,
  play({ at, isFixed, seed }) {
    const log = generateLog(seed);
    const crashAt = failoverIn(seed);
    const n1 = applyLog(log, Infinity, isFixed);
    const n3 = applyLog(log, Math.ceil(at), isFixed);
    const conflict = findDoubleBooking(log, n1.responses, n3.responses, crashAt);
    const isDetected = n1.digest !== n3.digest;
    return {
      isBroken: conflict !== undefined && !isDetected,
      ...(isDetected
        ? {
            headline: 'The check detects the divergence.',
            why: 'The states are equal again, but n1 and n3 computed different responses, so their digests differ and the check raises an alert.',
          }
        : conflict
          ? {
              headline: `${conflict.first} and ${conflict.second} both have seat ${conflict.seat}.`,
              why: `n3 restarted with its free seats in another order, so it didn’t record that n1 gave ${conflict.first} seat ${conflict.seat}, and as leader sold it to ${conflict.second}. n1 then catches up, and entry 12 frees all seats on both, so the check finds equal states.`,
            }
          : {
              headline: 'No seat is sold twice.',
              why:
                n1.responses.join() === n3.responses.join()
                  ? 'In this run, sorting the free seats doesn’t change which ones are sold.'
                  : 'n3 assigned different seats than n1, but the tickets that reached customers happen not to conflict.',
            }),
      draw() {
        const failover = crashAt - 0.5;
        const seatsOf = (responses: readonly number[]) => [
          ...log.map(({ customer, cancels }, index): LaneChange => {
            // After n1's crash, the figure has no seat to compare with, so it marks only the one that's sold twice.
            const isWrong =
              index + 1 < crashAt
                ? responses[index] !== n1.responses[index]
                : !cancels && customer === conflict?.second;
            const words = `${cancels ? 'frees' : 'seat'} ${responses[index]}`;
            return [index + 0.5, { words, tone: isWrong ? 'wrong' : undefined }];
          }),
          [closeAt - 0.5, 'all free'] as const,
        ];
        const entries = log.map(({ customer, cancels }, index): LaneChange => [
          index + 0.5,
          `${customer} ${cancels ? 'cancels' : 'books'}`,
        ]);
        const leader: LaneCell = { words: 'leader', tone: 'leader' };
        const follower: LaneCell = { words: 'follower', tone: 'follower' };
        const restartAt = closeAt - 0.5;
        return {
          messages: [],
          lanes: [
            {
              name: 'Replicated log',
              moments: [{ at: closeAt + 0.5, words: `check: ${isDetected ? 'different' : 'equal'}` }],
              bands: bandsFrom(time, [...entries, [closeAt - 0.5, 'close']]),
            },
            {
              name: 'n1',
              downtime: [[failover, restartAt]],
              bands: stackRows(
                bandsFrom(time, [
                  [0, leader],
                  [failover, undefined],
                  [restartAt, follower],
                ]),
                bandsFrom(time, seatsOf(n1.responses)).filter(
                  ({ from }) => from < failover || from >= restartAt,
                ),
              ),
            },
            {
              name: 'n3',
              bands: stackRows(
                bandsFrom(time, [
                  [0, follower],
                  [failover, leader],
                ]),
                bandsFrom(time, seatsOf(n3.responses)),
              ),
            },
          ],
        };
      },
    };
  },
} satisfies Demo;

const people = ['Ana', 'Ben', 'Cem', 'Dan', 'Eve', 'Fay', 'Gus', 'Hal', 'Ida', 'Jan', 'Kim'];
const seats = [1, 2, 3, 4, 5, 6];

/** The entries before the last one. In the lesson’s run, customers cancel in the order in which they booked. */
function generateLog(seed: number): readonly Entry[] {
  const random = seededRandom(seed);
  const cancellations = seed === 0 ? [4, 6, 10] : [3 + random.integer(3), 6 + random.integer(3), 11];
  const holders: string[] = [];
  let booked = 0;
  return Array.from({ length: closeAt - 1 }, (_, index): Entry => {
    if (cancellations.includes(index + 1))
      return {
        customer: holders.splice(seed === 0 ? 0 : random.integer(holders.length), 1)[0]!,
        cancels: true,
      };
    holders.push(people[booked++]!);
    return { customer: holders.at(-1)!, cancels: false };
  });
}

/** Mirrors the lesson’s example. @param restart the replica restarts before this entry */
function applyLog(log: readonly Entry[], restart: number, isFixed: boolean) {
  let free = seats;
  let sold: readonly Ticket[] = [];
  let digest = 0;
  const hash = (digest: number, next: unknown) => hash32(String(next), digest);
  function apply({ customer, cancels }: Entry): number {
    if (cancels) {
      const { seat } = sold.find((ticket) => ticket.customer === customer)!;
      [free, sold] = [[...free, seat], sold.filter((ticket) => ticket.customer !== customer)];
      return seat;
    }
    const [seat, ...others] = free;
    [free, sold] = [others, [...sold, { customer, seat: seat! }]];
    return seat!;
  }
  // BEGIN DISPLAYED CODE
  function respond(entry: Entry) {
    const seat = apply(entry);
    if (isFixed) digest = hash(digest, seat);
    return seat;
  }
  // END DISPLAYED CODE
  const responses = log.map((entry, index) => {
    // The snapshot stores the free seats sorted.
    if (index + 1 === restart) free = free.toSorted();
    return respond(entry);
  });
  // The digest also covers the final state, in which all seats are free.
  return { responses, digest: hash(digest, seats) };
}

/** Two customers who hold tickets for the same seat, if any. */
function findDoubleBooking(
  log: readonly Entry[],
  n1: readonly number[],
  n3: readonly number[],
  crashAt: number,
) {
  let tickets: readonly Ticket[] = [];
  for (const [index, { customer, cancels }] of log.entries()) {
    const seat = (index + 1 < crashAt ? n1 : n3)[index]!;
    const other = tickets.find((ticket) => ticket.seat === seat);
    if (!cancels && other) return { first: other.customer, second: customer, seat };
    tickets = cancels
      ? tickets.filter((ticket) => ticket.customer !== customer)
      : [...tickets, { customer, seat }];
  }
  return undefined;
}
