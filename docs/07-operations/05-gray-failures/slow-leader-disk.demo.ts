import { bandsFrom, stackRows, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { historyOf, parseScenario, startScenario, type Time, type Trace } from '../../../src/sim/index.ts';
import { raftSystem, type Server } from '../../../src/systems/raft/index.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './slow-leader-disk.demo.json' with { type: 'json' };

const second = 1_000;
/** From this time on, every fsync on n1 is slow. */
const slowFrom = second;
const end = 6 * second;
const time = [0, end] as const;
const followers = 'n2 and n3';
/** A client gives up after this long. */
const clientTimeout = second;
/** The interval between payments. */
const paymentInterval = 200;

/** The shortest election timeout of a run. The longest is twice that. */
const electionTimeoutIn = (seed: number): Time => second + (seed % 5) * 200;

/** A leader that blocks on its disk, but still sends heartbeats often enough to stay the leader. */
export default {
  title: 'A leader with a slow disk',
  description:
    'Clients send payments to the leader, n1, and give up after a second. At 1 s, n1’s disk slows down: every fsync (a flush to disk) now blocks n1 for 500 ms. n2 and n3 are healthy.',
  time,
  legend: { message: 'message from n1, which resets the election timers' },
  prediction: {
    id: 'slow-leader',
    question:
      'n1 is in its second slow fsync. A follower starts an election after 1 to 2 seconds without a message from the leader. What happens next?',
    at: slowFrom + 950,
    answers: [
      {
        id: 'a-follower-takes-over',
        answer: 'A follower takes over, and payments recover',
        reason:
          'n1 sends a message after every fsync. That resets both election timers long before they expire.',
        on: followers,
      },
      {
        id: 'payments-still-succeed',
        answer: 'n1 stays the leader, and payments succeed half a second later',
        reason:
          'A payment waits for about three fsyncs, not one, because n1 handles no messages during any of them.',
        on: 'Clients',
      },
      {
        id: 'payments-time-out',
        answer: 'n1 stays the leader, and payments time out',
        reason:
          'n1 is fast enough to reset the election timers, and too slow to respond to a client within a second.',
        isRight: true,
        on: 'n1',
      },
    ],
  },
  fault: {
    label: 'First slow fsync ends',
    instruction: 'Drag the handle to the right to make every fsync even slower, until payments recover.',
    sign: 'event',
    on: 'n1',
    start: slowFrom + 500,
    from: slowFrom + 500,
    to: slowFrom + 1_300,
    step: 200,
  },
  seedVariation: 'In those runs, the shortest election timeout is set to between 1 and 1.8 seconds.',
  precomputed,
  play({ at, isFixed, seed }) {
    const electionTimeout = [electionTimeoutIn(seed), 2 * electionTimeoutIn(seed)] as const;
    const cluster = raftSystem({ heartbeatEvery: 100, electionTimeout });
    const run = (trace: true | 'clients') => {
      const world = startScenario(cluster, parseScenario(scriptOf(at - slowFrom, seed), cluster), {
        trace,
        checks: false,
      });
      // BEGIN DISPLAYED CODE
      function onPaymentsTimingOut() {
        alertOnCall();
        if (isFixed) transferLeadership('n1', 'n2');
      }
      // END DISPLAYED CODE
      function alertOnCall() {}
      function transferLeadership(leader: string, successor: string) {
        world.do({ kind: 'request', client: 'admin', to: leader, command: `transfer to ${successor}` });
      }
      for (let now = slowFrom + clientTimeout; now < end; now += second) {
        world.run({ until: now });
        const latest = paymentsIn(world.trace()).findLast(({ at }) => at <= now - clientTimeout)!;
        if (isLate(latest)) onPaymentsTimingOut();
      }
      world.run({ until: end + clientTimeout });
      return world;
    };
    const world = run('clients');
    const payments = paymentsIn(world.trace());
    const isReplaced =
      roleOf(world.state('n1')) !== 'leader' || (world.state('n2') as RaftServer).currentTerm > 1;
    const last = payments.filter(({ at }) => at >= end - second);
    const isBroken = last.filter(isLate).length > last.length / 2;
    return {
      isBroken,
      headline: isBroken ? 'All three servers are up, and payments time out.' : 'Payments succeed again.',
      why: isBroken
        ? isReplaced
          ? 'n1 was so slow that it lost its leadership in the end, but too late for most payments.'
          : `Each fsync blocks n1 for ${at - slowFrom} ms, and a payment waits for several of them. But n1 sends a message after each one, before an election timer expires, so it stays the leader.`
        : isFixed
          ? 'Another server is the leader now. n1’s disk is as slow as before, but a majority doesn’t need it.'
          : 'n1 couldn’t exchange messages with its followers within an election timeout, so a healthy server took over. A slower disk can mean a shorter outage.',
      draw: () => lanesOf(run(true).trace(), payments),
    };
  },
} satisfies Demo;

type RaftServer = Server<unknown, unknown>;

const roleOf = (state: unknown) => (state as RaftServer).role.kind;

interface Payment {
  readonly at: Time;
  /** Infinity if there was no response. */
  readonly latency: Time;
}

const isLate = ({ latency }: Payment): boolean => latency > clientTimeout;

const paymentsIn = (trace: Trace): readonly Payment[] =>
  historyOf(trace)
    .filter(({ client }) => client !== 'admin')
    .map(({ invocation, response }) => ({
      at: invocation.at,
      latency: (response?.at ?? Infinity) - invocation.at,
    }));

/** Five payments per second. Every client tries n1 first. */
const scriptOf = (fsyncDuration: Time, seed: number): string => `
  seed ${seed + 1}
  latency 1ms to 3ms
  fire election of n1
  ${Array.from({ length: end / paymentInterval }, (_, index) => `at ${index * paymentInterval}ms client c${index} sends add paid 10 to n1`).join('\n')}
  at ${slowFrom}ms syncs take ${fsyncDuration}ms on n1`;

/** What happens to most of the payments sent in each second. */
function outcomesOf(payments: readonly Payment[], replacedAt: Time): readonly LaneChange[] {
  const areLate = (from: Time) => {
    const sent = payments.filter(({ at }) => from <= at && at < from + second);
    return sent.filter(isLate).length > sent.length / 2;
  };
  return Array.from({ length: end / second }, (_, index): LaneChange => {
    const from = index * second;
    // Payments that were sent shortly before a takeover succeed only after it.
    const paidFrom = from < replacedAt && replacedAt < from + second ? replacedAt : from;
    if (!areLate(from)) return [paidFrom, { words: 'paid', tone: 'good' }];
    // The first timeout comes a second after the first late payment was sent.
    return [from, areLate(from - second) ? { words: 'timeouts', tone: 'wrong' } : 'wait'];
  });
}

function lanesOf({ events }: Trace, payments: readonly Payment[]): Lanes {
  const roles = events.flatMap((event) =>
    'state' in event && event.state && event.at > slowFrom
      ? [{ at: event.at, node: event.node, isLeader: roleOf(event.state) === 'leader' }]
      : [],
  );
  const replacedAt = roles.find(({ node, isLeader }) => node !== 'n1' && isLeader)?.at ?? end;
  const stepsDownAt = roles.find(({ node, isLeader }) => node === 'n1' && !isLeader)?.at ?? end;
  const syncs = events.flatMap((event) =>
    event.kind === 'syncing' && event.node === 'n1' && event.at < end
      ? [{ from: event.at, to: Math.min(event.until, end), words: 'fsync' }]
      : [],
  );
  const n1Roles = bandsFrom(time, [
    [0, { words: 'leader', tone: 'leader' }],
    [stepsDownAt, 'stepped down'],
  ]);
  const otherRoles = bandsFrom(time, [
    [0, { words: 'followers', tone: 'follower' }],
    [replacedAt, { words: 'new leader', tone: 'leader' }],
  ]);
  const sendsAt = (at: Time) =>
    events.some(
      (event) => event.kind === 'send' && event.node === 'n1' && event.to === 'n3' && event.at === at,
    );
  return {
    lanes: [
      { name: 'Clients', bands: bandsFrom(time, outcomesOf(payments, replacedAt)) },
      { name: 'n1', bands: stackRows(n1Roles, syncs) },
      { name: followers, bands: otherRoles },
    ],
    messages: syncs
      .filter(({ to }) => to < replacedAt && sendsAt(to))
      .map((sync) => ({ from: 'n1', to: followers, at: [sync.to, sync.to] })),
  };
}
