import type { Recording, Time } from '../sim/index.ts';
import { partitionPoint } from '../lib/data/partition-point.ts';
import { latestStep, type IndexedTrace } from './trace-index.ts';

/** A moment of a run: the number of events that have happened, and the time. Between two events, messages travel. */
export interface Moment {
  readonly event: number;
  readonly time: Time;
}

export const beginning: Moment = { event: 0, time: 0 };

/** The moment right after this many events, within the recorded part. */
export function momentAfter({ trace: { events } }: Pick<Recording, 'trace'>, event: number): Moment {
  const within = Math.min(Math.max(0, event), events.length);
  return { event: within, time: events[within - 1]?.at ?? 0 };
}

/** The moment at a time, after everything that happens then. */
export function momentAt(
  { trace: { events }, until }: Pick<Recording, 'trace' | 'until'>,
  time: Time,
): Moment {
  const within = Math.min(Math.max(0, time), Math.max(until, events.at(-1)?.at ?? 0));
  return { event: partitionPoint(events, (event) => event.at <= within), time: within };
}

export const isOver = ({ trace, until }: IndexedTrace, { event, time }: Moment): boolean =>
  event >= trace.events.length && time >= until;

/** The event to describe: the first of a completed step or, within a step, the latest. Null before the first step. */
export function eventAt({ steps }: IndexedTrace, event: number): number | null {
  const step = steps[latestStep(steps, event)];
  if (!step) return null;
  return event < step.end ? event - 1 : step.start;
}

/**
 * Where a lesson opens a run: at its end, or after the first step at or after a time or, if words are given, after the first one
 * with an event whose sentence contains them. A run that is paused there has not taken this step yet.
 */
export function openingAt(
  frames: IndexedTrace,
  time: Time | undefined,
  find: string | undefined,
  tell: (event: number) => string,
  isPaused = false,
): Moment {
  if (time === undefined) return isPaused ? beginning : momentAt(frames, frames.until);
  const found =
    find !== undefined &&
    frames.steps.find(({ at, start, end }) => {
      for (let event = start; at >= time && event < end; event++) if (tell(event).includes(find)) return true;
      return false;
    });
  if (!found) return momentAt(frames, time);
  return isPaused ? { event: found.start, time: found.at } : momentAfter(frames, found.end);
}
