import type { Recording, Time } from '../sim/index.ts';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { latestStepIndex, type IndexedTrace } from './trace-index.ts';

/**
 * A position in a run: the number of events that have happened, and the time. Time also advances between
 * events, while messages are in flight.
 */
export interface Playhead {
  readonly event: number;
  readonly time: Time;
}

export const startOfRun: Playhead = { event: 0, time: 0 };

/** The position just after this many events, clamped to the trace. */
export function playheadAfterEvents(
  { trace: { events } }: Pick<Recording, 'trace'>,
  event: number,
): Playhead {
  const within = Math.min(Math.max(0, event), events.length);
  return { event: within, time: events[within - 1]?.at ?? 0 };
}

/** The position at a time, after all events at that time. It's clamped to the run. */
export function playheadAt(
  { trace: { events }, until }: Pick<Recording, 'trace' | 'until'>,
  time: Time,
): Playhead {
  const within = Math.min(Math.max(0, time), Math.max(until, events.at(-1)?.at ?? 0));
  return { event: partitionPoint(events, (event) => event.at <= within), time: within };
}

export const isAtEndOfRun = ({ trace, until }: IndexedTrace, { event, time }: Playhead): boolean =>
  event >= trace.events.length && time >= until;

/** The event to describe: the first of a completed step or, within a step, the latest. Null before the first step. */
export function eventIndexToDescribe({ steps }: IndexedTrace, event: number): number | null {
  const step = steps[latestStepIndex(steps, event)];
  if (!step) return null;
  return event < step.end ? event - 1 : step.start;
}
