import { momentAfter, momentAt, type Moment } from '../playhead.ts';
import { stepOf } from '../trace-index.ts';
import type { TimelineModel } from './segments.ts';

/** Where a key leads, from one step that matters to the next; undefined for all other keys. */
export function keyMove(key: string, { frames, steps }: TimelineModel, now: Moment): Moment | undefined {
  const after = (step: number | undefined) =>
    momentAfter(frames, step === undefined ? 0 : frames.steps[step]!.end);
  switch (key) {
    case 'ArrowRight':
    case 'ArrowDown': {
      const next = steps.find((step) => frames.steps[step]!.end > now.event);
      return next === undefined ? momentAt(frames, frames.until) : after(next);
    }
    case 'ArrowLeft':
    case 'ArrowUp':
      return after(steps.findLast((step) => frames.steps[step]!.end < now.event));
    case 'Home':
      return after(undefined);
    case 'End':
      return momentAt(frames, frames.until);
    default:
      return undefined;
  }
}

/** The moments at which something fails: a node, a link, a message or a promise. */
export function faultsIn({ frames, turns, messages }: TimelineModel): readonly Moment[] {
  const steps = [
    ...turns.flatMap(({ step, isBad }) => (isBad ? [step] : [])),
    ...messages.flatMap(({ isLost, flight }) => (isLost ? [stepOf(frames.steps, flight.end!.event)] : [])),
  ];
  return [...new Set(steps)]
    .toSorted((one, other) => one - other)
    .map((step) => momentAfter(frames, frames.steps[step]!.end));
}

/** The next fault or, after the last one, the first. Undefined in a run without faults. */
export const nextFault = (faults: readonly Moment[], now: Moment): Moment | undefined =>
  faults.find(({ event }) => event > now.event) ?? faults[0];
