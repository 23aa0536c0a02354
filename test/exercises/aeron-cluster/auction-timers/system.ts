import { toCheckResult, combineResults, type Trace } from '#course/sim';
import { AuctionHouse, EXTENSION_MS } from '#solution/aeron-cluster/auction-timers';
import { auctionHouseProtocol as protocol } from '#systems/aeron/services/auction-house-protocol';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { memberFaults, clusteredServiceSystem } from '#systems/harness/aeron-cluster/service';
import { compareWithLeader, describeService } from '#systems/harness/aeron-cluster/description';
import { appliedEntries, timerCalls, type AeronStep } from '#systems/aeron/description';
import { earlierSteps, wrong, type Caption } from '../../../../src/sim/trace/description.ts';

export const system: ExerciseSystem = {
  about: 'Three members run your auction house, and a cluster timer closes each auction.',
  description: describeService(
    { service: () => new AuctionHouse(), protocol },
    '“Ana 90 in 1” is Ana’s bid of €90 in auction 1. A higher bid counts if it’s logged before the deadline, and moves the deadline to 300 ms after its timestamp. A timer must then close the auction. scheduleTimer takes the timer’s ID and its deadline.',
    (step) => [compareWithLeader(step), checkTimerExists(step), checkSaleIsDue(step)],
  ),
  scenario: `seed 1
latency 10ms
at 600ms client ana sends Ana 90 in 1 to c1
at 890ms client ben sends Ben 100 in 1 to c2
at 1s client ana sends Ana 120 in 1 to c1
at 1500ms client ben sends Ben 50 in 2 to c2
at 2500ms client ana sends Ana 60 in 2 to c1
until 9s`,
  faults: [memberFaults.crashEach, memberFaults.lossy],
  build(own, onFallback) {
    const cluster = clusteredServiceSystem(
      own,
      { name: 'AuctionHouse', Reference: AuctionHouse, protocol, rejections: 1 },
      onFallback,
    );
    return {
      ...cluster,
      finalCheck: (trace, world) =>
        combineResults([cluster.finalCheck!(trace, world), toCheckResult(missingSale(trace))]),
    };
  },
};

function checkTimerExists(step: AeronStep): Caption {
  return (
    egressOf(step).includes('accepted') &&
    step.after.timers.length === 0 &&
    wrong(
      'no timer',
      `It accepts the bid${timerCalls(step).length === 0 ? ' without calling scheduleTimer' : ''}, and has no timer to close the auction.`,
    )
  );
}

const egressOf = ({ sent }: AeronStep): readonly string[] =>
  sent.flatMap((message) => (message.kind === 'SessionEgress' ? message.payload.text : []));

function checkSaleIsDue(step: AeronStep): Caption {
  const event = appliedEntries(step).find((entry) => entry.kind === 'TimerEvent');
  const auction = /auction (\d+) is sold/.exec(egressOf(step).join())?.[1];
  if (!event || !auction) return '';
  const [bid] = earlierSteps(step)
    .filter((each) => egressOf(each).join() === 'accepted')
    .flatMap((each) => appliedEntries(each).filter((entry) => entry.kind === 'SessionMessage'))
    .filter(({ payload }) => payload.text.endsWith(` in ${auction}`));
  return (
    bid &&
    event.timestamp < bid.timestamp + EXTENSION_MS &&
    wrong(
      'sold early',
      `It sells at the timer event of ${event.timestamp} ms, although it accepted “${bid.payload.text}”, logged at ${bid.timestamp} ms, which must move the deadline to ${bid.timestamp + EXTENSION_MS} ms.`,
    )
  );
}

/** A fault can lose an announcement, like any other egress, so only a run without faults is checked. */
function missingSale({ events }: Trace): string | undefined {
  if (events.some(({ kind }) => ['crash', 'stop', 'lose'].includes(kind))) return undefined;
  const isAnnounced = (id: string) =>
    events.some((event) => event.kind === 'note' && event.text.includes(`auction ${id} is sold`));
  const missing = events
    .flatMap((event) => (event.kind === 'invoke' ? String(event.command).split(' ').slice(-1) : []))
    .find((id) => !isAnnounced(id));
  return missing && `The sale in auction ${missing} was never announced.`;
}
