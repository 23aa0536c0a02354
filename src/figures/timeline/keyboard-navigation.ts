import { playheadAfterEvents, playheadAt, type Playhead } from '../playhead.ts';
import { stepIndexOfEvent } from '../trace-index.ts';
import type { TimelineModel } from './segments.ts';

/**
 * The playhead position after a navigation key. Arrow keys move between relevant steps, and Home and End go
 * to the ends of the run. Undefined for any other key.
 */
export function playheadAfterKey(
  key: string,
  { indexedTrace, steps }: TimelineModel,
  now: Playhead,
): Playhead | undefined {
  const after = (step: number | undefined) =>
    playheadAfterEvents(indexedTrace, step === undefined ? 0 : indexedTrace.steps[step]!.end);
  switch (key) {
    case 'ArrowRight':
    case 'ArrowDown': {
      const next = steps.find((step) => indexedTrace.steps[step]!.end > now.event);
      return next === undefined ? playheadAt(indexedTrace, indexedTrace.until) : after(next);
    }
    case 'ArrowLeft':
    case 'ArrowUp':
      return after(steps.findLast((step) => indexedTrace.steps[step]!.end < now.event));
    case 'Home':
      return after(undefined);
    case 'End':
      return playheadAt(indexedTrace, indexedTrace.until);
    default:
      return undefined;
  }
}

/** The positions just after each failure: of a node, a link, a message or an invariant. In order of time. */
export function faultPlayheads({ indexedTrace, faults, messages }: TimelineModel): readonly Playhead[] {
  const steps = [
    ...faults.flatMap(({ step, isFailure }) => (isFailure ? [step] : [])),
    ...messages.flatMap(({ isLost, flight }) =>
      isLost ? [stepIndexOfEvent(indexedTrace.steps, flight.end!.event)] : [],
    ),
  ];
  return [...new Set(steps)]
    .toSorted((one, other) => one - other)
    .map((step) => playheadAfterEvents(indexedTrace, indexedTrace.steps[step]!.end));
}

/** The next fault or, after the last one, the first. Undefined in a run without faults. */
export const nextFaultPlayhead = (faults: readonly Playhead[], now: Playhead): Playhead | undefined =>
  faults.find(({ event }) => event > now.event) ?? faults[0];
