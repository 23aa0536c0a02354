import { describeFirstDifference } from '../../../lib/text/describe-value.ts';
import { wrong, type Caption } from '../../../sim/trace/description.ts';
import { isMember, type Application } from '../../aeron/cluster.ts';
import { isLeading } from '../../aeron/consensus/state.ts';
import {
  aeronDescription,
  appliedEntries,
  timerCalls,
  type AeronDescription,
  type AeronStep,
} from '../../aeron/description.ts';
import { replay } from '../../aeron/replay.ts';

/**
 * Describes a cluster that runs a learner's service, and marks a wrong response.
 *
 * @param legend what the requests mean
 * @param check reports what else is wrong with a member's step
 */
export const describeService = (
  reference: Application,
  legend: string,
  check: (step: AeronStep) => Caption,
): AeronDescription => ({
  ...aeronDescription,
  legend: `${legend} ${aeronDescription.legend}`,
  caption: (step, nodeName, nameOf) => [
    aeronDescription.caption(step, nodeName, nameOf),
    isMember(step.after) && [checkResponse(reference, step as AeronStep), check(step as AeronStep)],
  ],
});

function checkResponse(reference: Application, step: AeronStep): Caption {
  const { before, sent } = step;
  const request = appliedEntries(step).findLast((entry) => entry.kind === 'SessionMessage');
  if (!request || !isLeading(before)) return '';
  const log = step.after.log.filter(({ position }) => position <= request.position);
  const expected = replay(reference, log).responses.get(request.payload.text)!;
  const responses = sent.flatMap((message) => (message.kind === 'SessionEgress' ? message.payload.text : []));
  if (expected.length === 0 || responses.some((response) => expected.includes(response))) return '';
  const actual = responses.at(-1);
  return wrong(
    actual ?? 'no response',
    `It ${actual ? `responds “${actual}”` : 'doesn’t respond'}, but after the requests in its log, the response must be “${expected.at(-1)}”.`,
  );
}

/** Reports a member whose timers or fields differ from those of the leader at the same log position. */
export function compareWithLeader(step: AeronStep): Caption {
  const { after, states } = step;
  if (!callsService(step)) return '';
  const leader = Object.values(states).find(
    (other) => isLeading(other) && other.commitPosition === after.commitPosition,
  );
  if (!leader) return '';
  const difference = describeFirstDifference(after.service, leader.service);
  if (difference)
    return wrong(
      `${difference.path}: ${difference.one}`,
      `After the same log, ${difference.path} is ${difference.other} on the leader, but ${difference.one} here.`,
    );
  const timer = leader.timers.find(
    ({ correlationId }) => !after.timers.some((each) => each.correlationId === correlationId),
  );
  if (!timer) return '';
  const id = timer.correlationId;
  const cause = appliedEntries(step).some(
    (entry) => entry.kind === 'TimerEvent' && entry.correlationId === id,
  )
    ? `On a follower, the event removes timer ${id} even if it has been moved since, unless the service schedules it again.`
    : timerCalls(step).length === 0 &&
      'It’s a follower, and its service doesn’t call scheduleTimer for this entry.';
  return [
    cause,
    wrong(
      `no timer ${id}`,
      `It has no timer ${id}, although the leader has one, so the timer wouldn’t survive a failover to it.`,
    ),
  ];
}

const callsService = (step: AeronStep): boolean =>
  appliedEntries(step).some(({ kind }) => kind === 'SessionMessage' || kind === 'TimerEvent');
