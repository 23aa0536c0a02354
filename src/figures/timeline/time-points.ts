import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { momentAt } from '../playhead.ts';
import type { IndexedTrace, Step } from '../trace-index.ts';

/**
 * A place on the axis of time. Steps in the same millisecond share one, unless a node acts in it twice: what comes later must also be drawn
 * later.
 */
export interface Beat {
  readonly at: Time;
  /** The index of its first event. */
  readonly start: number;
}

/** What the author of a scenario says about the run from a time on. It divides the run into scenes. */
export interface Caption {
  readonly at: Time;
  readonly words: string;
}

/** The beats of these steps. */
export function beatsOf({ steps }: IndexedTrace, told: readonly number[]): readonly Beat[] {
  const beats: Beat[] = [];
  let acted = new Set<NodeId>();
  for (const step of told) {
    const { at, start, nodes } = steps[step]!;
    const last = beats.at(-1);
    if (!last || at > last.at || nodes.some((node) => acted.has(node))) {
      beats.push({ at, start });
      acted = new Set();
    }
    for (const node of nodes) acted.add(node);
  }
  return beats;
}

/** The times of another run get beats of their own, after everything that happens then in this one. */
export function withOthers(
  beats: readonly Beat[],
  others: readonly Beat[],
  frames: IndexedTrace,
): readonly Beat[] {
  const known = new Set(beats.map(({ at }) => at));
  const more = new Set(others.flatMap(({ at }) => (known.has(at) || at > frames.until ? [] : [at])));
  const added = [...more].map((at): Beat => ({ at, start: momentAt(frames, at).event }));
  return [...beats, ...added].toSorted((one, other) => one.at - other.at || one.start - other.start);
}

/** The beat of a step, or the last one before it. */
export const beatOf = (beats: readonly Beat[], { at, start }: Pick<Step, 'at' | 'start'>): number =>
  Math.max(0, partitionPoint(beats, (beat) => beat.at < at || (beat.at === at && beat.start <= start)) - 1);
