import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { playheadAt } from '../playhead.ts';
import type { IndexedTrace, TraceStep } from '../trace-index.ts';

/**
 * A position on the time axis. Steps in the same millisecond share one, unless a node takes part in two of
 * them: a later step of the same node must be drawn later.
 */
export interface TimePoint {
  readonly at: Time;
  /** The index of its first event. */
  readonly start: number;
}

/** A scenario author's title for the part of the run that starts at a given time. */
export interface SegmentCaption {
  readonly at: Time;
  readonly words: string;
}

/** The time points of the steps with these indexes, which must be in ascending order. */
export function timePointsOf({ steps }: IndexedTrace, stepIndexes: readonly number[]): readonly TimePoint[] {
  const timePoints: TimePoint[] = [];
  let acted = new Set<NodeId>();
  for (const step of stepIndexes) {
    const { at, start, nodes } = steps[step]!;
    const last = timePoints.at(-1);
    if (!last || at > last.at || nodes.some((node) => acted.has(node))) {
      timePoints.push({ at, start });
      acted = new Set();
    }
    for (const node of nodes) acted.add(node);
  }
  return timePoints;
}

/** Adds time points for another run's times, each after all events that this run has at that time. */
export function mergeTimePoints(
  timePoints: readonly TimePoint[],
  others: readonly TimePoint[],
  indexedTrace: IndexedTrace,
): readonly TimePoint[] {
  const known = new Set(timePoints.map(({ at }) => at));
  const more = new Set(others.flatMap(({ at }) => (known.has(at) || at > indexedTrace.until ? [] : [at])));
  const added = [...more].map((at): TimePoint => ({ at, start: playheadAt(indexedTrace, at).event }));
  return [...timePoints, ...added].toSorted((one, other) => one.at - other.at || one.start - other.start);
}

/** The index of a step's time point, or of the last one before it. */
export const timePointIndex = (
  timePoints: readonly TimePoint[],
  { at, start }: Pick<TraceStep, 'at' | 'start'>,
): number =>
  Math.max(
    0,
    partitionPoint(timePoints, (point) => point.at < at || (point.at === at && point.start <= start)) - 1,
  );
