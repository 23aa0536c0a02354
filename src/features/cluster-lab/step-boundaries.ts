import { playheadAfterEvents, type Playhead } from '../../figures/playhead.ts';
import type { Intervention, Recording, TraceEvent } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { isBetweenSteps } from '../../sim/trace/step-boundaries.ts';

/**
 * How many steps the simulation had taken by a moment. A manual action at that moment follows the last of
 * them.
 */
export const stepCountAt = ({ marks }: Recording, { event, time }: Playhead): number =>
  Math.max(0, partitionPoint(marks, (mark) => mark.events <= event && mark.at <= time) - 1);

/**
 * Rounds a moment up to the end of its step, because a run can't be changed in the middle of one. A step is
 * one node handling one input, or one intervention.
 */
export function roundUpToStep(recording: Recording, { event, time }: Playhead): Playhead {
  const rounded = playheadAfterEvents(recording, endOfStep(recording.trace.events, event));
  return { ...rounded, time: Math.max(rounded.time, time) };
}

/**
 * The moment immediately after a manual action. An action with a delayed effect, such as dropping a message,
 * has no events yet.
 */
export function playheadAfterAction(
  recording: Recording,
  playhead: Playhead,
  intervention: Intervention,
): Playhead {
  const { events } = recording.trace;
  const next = events[playhead.event];
  if (next === undefined || next.at > playhead.time || !immediateEventKinds(intervention).includes(next.kind))
    return playhead;
  return { event: endOfStep(events, playhead.event + 1), time: playhead.time };
}

/** The kinds of events that an intervention causes immediately. */
function immediateEventKinds({ kind }: Intervention): readonly TraceEvent['kind'][] {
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
    case 'random-faults':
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
