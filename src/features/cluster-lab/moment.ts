import { momentAfter, type Moment } from '../../figures/playhead.ts';
import type { Intervention, Recording, TraceEvent } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { isBetweenSteps } from '../../sim/trace/steps.ts';

/** How many steps the world had taken by a moment. A manual action at that moment comes after the last of them. */
export const stepCountAt = ({ marks }: Recording, { event, time }: Moment): number =>
  Math.max(0, partitionPoint(marks, (mark) => mark.events <= event && mark.at <= time) - 1);

/**
 * The moment itself, or the end of the step that contains it, because a world cannot be changed in the middle of a
 * step. A step is what a node does at once, or one change to the world.
 */
export function settled(recording: Recording, { event, time }: Moment): Moment {
  const there = momentAfter(recording, endOfStep(recording.trace.events, event));
  return { ...there, time: Math.max(there.time, time) };
}

/**
 * The moment immediately after a manual action. An action that shows only later, such as losing a message, has no
 * events yet.
 */
export function afterAction(recording: Recording, moment: Moment, what: Intervention): Moment {
  const { events } = recording.trace;
  const next = events[moment.event];
  if (next === undefined || next.at > moment.time || !shows(what).includes(next.kind)) return moment;
  return { event: endOfStep(events, moment.event + 1), time: moment.time };
}

/** The kinds of events that an intervention causes immediately. */
function shows({ kind }: Intervention): readonly TraceEvent['kind'][] {
  switch (kind) {
    case 'partition':
      return ['cut'];
    case 'heal-all':
      return ['heal'];
    case 'restart':
      return ['start'];
    case 'request':
      return ['invoke'];
    case 'network':
    case 'disk':
    case 'clock':
    case 'storm':
      return ['settings'];
    case 'fire':
      return [];
    default:
      return [kind];
  }
}

function endOfStep(events: readonly TraceEvent[], from: number): number {
  let end = from;
  while (end > 0 && end < events.length && !isBetweenSteps(events, end)) end += 1;
  return end;
}
