import { bandsFrom, eventsFrom } from '../../../src/figures/lanes/bands.ts';
import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import type { Time } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import { clusterSystem, type Application, type ClusterMessage } from '../../../src/systems/aeron/index.ts';
import { isMember, type AeronNodeState } from '../../../src/systems/aeron/cluster.ts';
import { timedAuction } from '../../../src/systems/aeron/services/timed-auction.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './local-clock-deadline.demo.json' with { type: 'json' };

const startAt = 960;
const time = [startAt, 1_080] as const;
const noon = 1_020;
const ben = 8;
const [leader, followers] = ['Member 0 (leader)', 'Members 1 and 2'];
/** The clock of the member that runs the service. */
const clock = () => Date.now();

/** Each member reads its local clock to decide whether a bid is late. */
export default {
  title: 'A deadline checked against local clocks',
  description:
    'An auction closes at noon, and Ben outbids Ana at the last moment. Each member checks the deadline against its own, perfectly accurate clock. It does so when it applies the bid, once it knows that the bid is committed.',
  time,
  timeOf: (at) => (at === noon ? 'noon' : `${at < noon ? '−' : '+'}${Math.abs(at - noon)} ms`),
  fault: {
    label: 'Ben bids',
    instruction: 'Drag the handle to find a time at which all three members agree on the winner.',
    sign: 'request',
    on: 'Ben',
    start: 975,
    from: 963,
    to: 987,
    step: 4,
  },
  seedVariation: 'In those runs, each message takes 5 to 18 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    /** The local time at which each member applied Ben’s bid. */
    const applyTimes: Time[] = [];
    let bidTimestamp = 0;
    const application: Application = {
      ...timedAuction,
      service() {
        const service = timedAuction.service();
        const apply = service.onSessionMessage.bind(service);
        service.onSessionMessage = (session, timestamp, ...message) => {
          // BEGIN DISPLAYED CODE
          function timeOfBid() {
            if (isFixed) return timestamp;
            return clock();
          }
          // END DISPLAYED CODE
          const isBens = timestamp > startAt;
          if (isBens) {
            applyTimes.push(clock());
            bidTimestamp = timestamp;
          }
          apply(session, isBens ? timeOfBid() : timestamp, ...message);
        };
        return service;
      },
    };
    const system = clusterSystem(application);
    const world = startRun(system, scriptOf(at, seed));
    world.run({ until: 1_200 });
    const winners = new Set(['m0', 'm1', 'm2'].map((name) => bestIn(world.state(name))));
    const [first, last] = [Math.min(...applyTimes), Math.max(...applyTimes)];
    return {
      isBroken: winners.size > 1,
      headline:
        winners.size > 1
          ? 'The members disagree about who won.'
          : `All three members agree that ${[...winners][0]} wins.`,
      why: isFixed
        ? `The leader timestamped Ben’s bid ${timeOf(bidTimestamp)}, and every member uses that timestamp.`
        : `The leader applies Ben’s bid ${timeOf(first)}, ${verdict(first)}. The followers learn of the commit later, and apply it ${timeOf(last)}, ${verdict(last)}.`,
      draw() {
        const committed = positionOfLastBid(world.state('m0'));
        const { messages } = lanesFromTrace(world.trace(), {
          names: { ben: 'Ben', m0: leader, m1: followers },
          time,
          via: 'client',
          // The leader repeats its commit position with every heartbeat.
          labelMessage: (message, { sentAt }) =>
            sentAt <= first ? labelOf(message as ClusterMessage, committed) : undefined,
        });
        const winnerOn = (member: string, appliedAt: Time) => {
          const winner = bestIn(world.state(member));
          const words = winner === 'Ben' ? 'in time: Ben wins' : 'too late: Ana wins';
          const tone = winner === bestIn(world.state('m0')) ? 'filled' : 'wrong';
          return bandsFrom(time, [
            [startAt, 'Ana is winning'],
            [appliedAt, { words, tone }],
          ]);
        };
        return {
          lanes: [
            {
              name: 'Ben',
              bands: eventsFrom(time, [[at, 'bids']]),
              moments: [{ at: noon, words: 'noon: deadline' }],
            },
            { name: leader, bands: winnerOn('m0', first) },
            { name: followers, bands: winnerOn('m1', last) },
          ],
          messages,
        };
      },
    };
  },
} satisfies Demo;

const verdict = (at: Time) => (at < noon ? 'in time' : 'too late');

function timeOf(at: Time): string {
  if (at === noon) return 'at noon';
  return `${Math.abs(at - noon)} ms ${at < noon ? 'before' : 'after'} noon`;
}

/** Who has the best bid, according to a member. */
function bestIn(state: AeronNodeState): string {
  if (!isMember(state)) return '';
  const { auctions = [] } = state.service as {
    auctions?: readonly (readonly [number, { winner: number }])[];
  };
  return auctions[0]?.[1].winner === ben ? 'Ben' : 'Ana';
}

function positionOfLastBid(state: AeronNodeState): number | undefined {
  return isMember(state) ? state.log.findLast(({ kind }) => kind === 'SessionMessage')?.position : undefined;
}

/** @param committed the position at which Ben’s bid ends */
function labelOf(message: ClusterMessage, committed: number | undefined): string | undefined {
  if (message.kind === 'SessionMessage') return '';
  if (message.kind === 'CommitPosition' && message.logPosition === committed) return 'committed';
  const isBid = message.kind === 'Log' && message.entries.some(({ kind }) => kind === 'SessionMessage');
  return isBid ? 'copy' : undefined;
}

const scriptOf = (bids: Time, seed: number): string => `
  seed 15
  latency 10ms
  at 500ms client ana sends "open 1 for 500ms" to client
  at 600ms client ana sends "bid 110 by 7 in 1" to client
  ${seed === 0 ? '' : `at 800ms latency ${5 + seededRandom(seed).integer(14)}ms`}
  at ${bids}ms client ben sends "bid 120 by ${ben} in 1" to client`;
