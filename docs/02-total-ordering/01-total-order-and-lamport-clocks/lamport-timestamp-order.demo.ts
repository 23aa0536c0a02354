import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell, Lane, Lanes, LaneMessage } from '../../../src/figures/lanes/lanes.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import {
  compareTimestamps,
  isStable as isStampStable,
  type Timestamp,
} from '../../../src/systems/ordering/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './lamport-timestamp-order.demo.json' with { type: 'json' };

const [startAt, end] = [500, 6_750];
const atms = ['ATM 1', 'ATM 2'] as const;
const replicas = ['Replica 1', 'Replica 2'] as const;
const [depositedAt, withdrawnAt, heartbeatAt] = [1_000, 2_500, 5_000];
/** The latency of a message that isn't delayed, in ms. */
const normalLatency = 200;

/** What an ATM sends to a replica: a command, or a heartbeat (`euros` is 0). */
interface Delivery {
  readonly stamp: Timestamp;
  readonly euros: number;
  readonly sentAt: Time;
  readonly at: Time;
}

/** Lamport timestamps order two commands, but one replica receives the second before the first. */
export default {
  title: 'Applying commands in timestamp order',
  description:
    'Ana deposits €100 at ATM 1 (Lamport timestamp 1), then withdraws €80 at ATM 2 (timestamp 3). Each replica applies the lowest timestamp that it has received.',
  time: [startAt, end],
  timeOf: (at) => `${at / 1_000} s`,
  legend: { pending: 'holding a command' },
  fault: {
    label: 'Deposit arrives',
    instruction: 'Drag the handle to change when the deposit arrives, until both replicas agree.',
    sign: 'event',
    on: replicas[1],
    start: 4_250,
    from: 1_250,
    to: 4_750,
    step: 250,
  },
  seedVariation: 'In those runs, the other commands take up to 4 seconds to reach a replica.',
  precomputed,
  play({ at, isFixed, seed }) {
    const random = seededRandom(seed);
    const delay = () => (seed === 0 ? normalLatency : normalLatency + random.integer(3_800));
    const sent = replicas.map((name) =>
      messagesTo(name === replicas[1] ? at : depositedAt + delay(), withdrawnAt + delay()),
    );
    const states = sent.map((deliveries) => runReplica(deliveries, isFixed));
    const rejecting = replicas.filter((_, index) => states[index]!.some(({ isRejected }) => isRejected));
    const isBroken = rejecting.length > 0;
    return {
      isBroken,
      headline: isBroken ? 'A valid withdrawal is rejected.' : 'Both replicas end at €20.',
      why: isBroken
        ? `The withdrawal (timestamp 3) reached ${formatList(rejecting)} while the deposit (timestamp 1) was still in flight.`
        : isFixed
          ? 'A replica holds each command until every ATM has sent a timestamp at least as high.'
          : 'Both replicas happened to receive the deposit first.',
      draw: () => lanesOf(sent, states, isFixed),
    };
  },
} satisfies Demo;

/** The messages to one replica, in order of arrival. Messages from the same ATM are never reordered. */
function messagesTo(depositAt: Time, withdrawalAt: Time): readonly Delivery[] {
  const [atm1, atm2] = atms;
  const heartbeatAfter = (previous: Time) => ({
    euros: 0,
    sentAt: heartbeatAt,
    at: Math.max(previous + 1, heartbeatAt + normalLatency),
  });
  return [
    {
      stamp: { time: 1, process: atm1 },
      euros: 100,
      sentAt: depositedAt,
      at: depositAt,
    },
    {
      stamp: { time: 3, process: atm2 },
      euros: -80,
      sentAt: withdrawnAt,
      at: withdrawalAt,
    },
    { stamp: { time: 5, process: atm1 }, ...heartbeatAfter(depositAt) },
    { stamp: { time: 4, process: atm2 }, ...heartbeatAfter(withdrawalAt) },
  ].toSorted((first, second) => first.at - second.at);
}

/** A replica's state from time `at` onward. */
interface ReplicaState {
  readonly at: Time;
  readonly balance: number;
  readonly isRejected: boolean;
  readonly isWaiting: boolean;
}

/** The same replica logic as in the lesson's bank.ts. */
function runReplica(deliveries: readonly Delivery[], isFixed: boolean): readonly ReplicaState[] {
  const latest: Record<string, Timestamp> = {};
  const queue: Delivery[] = [];
  let balance = 0;
  const isStable = ({ stamp }: Delivery) => isStampStable(stamp, atms, latest);
  // BEGIN DISPLAYED CODE
  function nextToApply() {
    const [lowest] = queue.sort(byTimestamp);
    if (!lowest) return;
    if (isFixed && !isStable(lowest)) return;
    return queue.shift();
  }
  // END DISPLAYED CODE
  return deliveries.map((delivery) => {
    latest[delivery.stamp.process] = delivery.stamp;
    if (delivery.euros !== 0) queue.push(delivery);
    let isRejected = false;
    for (let command = nextToApply(); command; command = nextToApply()) {
      isRejected = balance + command.euros < 0;
      if (!isRejected) balance += command.euros;
    }
    return {
      at: delivery.at,
      balance,
      isRejected,
      isWaiting: queue.length > 0,
    };
  });
}

const byTimestamp = (one: Delivery, other: Delivery) => compareTimestamps(one.stamp, other.stamp);

function lanesOf(
  sent: readonly (readonly Delivery[])[],
  states: readonly (readonly ReplicaState[])[],
  isFixed: boolean,
): Lanes {
  const laneOf = (index: number): Lane => {
    const changes = states[index]!.map((state): LaneChange => [state.at, cellOf(state, states[index]!)]);
    return { name: replicas[index]!, bands: bandsFrom([startAt, end], [[startAt, '€0'], ...changes]) };
  };
  const commands = sent[0]!
    .filter(({ euros }) => euros !== 0)
    .map(({ stamp, euros, sentAt }) => ({
      from: sentAt,
      to: end,
      words: `${euros > 0 ? '+' : '−'}€${Math.abs(euros)}, timestamp ${stamp.time}`,
      layer: { nth: euros > 0 ? 1 : 0, of: 2 },
    }));
  const messages = sent.flatMap((deliveries, index) =>
    deliveries
      // The last heartbeat to arrive is the one that makes both commands stable.
      .filter(({ euros }, i) => euros !== 0 || (isFixed && i === deliveries.length - 1))
      .map(({ euros, sentAt, at }): LaneMessage => ({
        from: 'ATMs',
        to: replicas[index]!,
        at: [sentAt, at],
        words: euros === 0 ? 'heartbeats' : euros > 0 ? 'deposit' : 'withdrawal',
      })),
  );
  return {
    lanes: [laneOf(0), { name: 'ATMs', bands: commands }, laneOf(1)],
    messages,
  };
}

/** @param history all states of the same replica */
function cellOf(
  { at, balance, isRejected, isWaiting }: ReplicaState,
  history: readonly ReplicaState[],
): LaneCell {
  if (isRejected) return { words: 'rejects −€80', tone: 'wrong' };
  if (isWaiting) return { words: `€${balance}, waiting`, isPending: true };
  const hasRejected = history.some((state) => state.isRejected && state.at < at);
  return {
    words: `€${balance}`,
    tone: hasRejected ? 'wrong' : balance === 20 ? 'good' : undefined,
  };
}
