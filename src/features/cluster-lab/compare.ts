import { sentenceOf } from '../../figures/describe-event.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { sameState } from '../../systems/voting/index.ts';

/** The first difference between two futures of a run. */
export interface Divergence {
  /** The index of the first event that differs. */
  readonly event: number;
  readonly sentence: string;
}

/** @param from the number of events that are known to be the same */
export function findDivergence(first: IndexedTrace, second: IndexedTrace, from = 0): Divergence | null {
  const [one, other] = [first.trace.events, second.trace.events];
  const both = Math.min(one.length, other.length);
  // A link says how many events are the same, and may be wrong.
  let event = Math.min(from, both);
  while (event < both && sameState(one[event], other[event])) event += 1;
  if (event === both) return null;
  const tell = (frames: IndexedTrace) => `${frames.trace.events[event]!.at} ms: ${sentenceOf(frames, event)}`;
  return { event, sentence: `Original run, ${tell(first)} Changed run, ${tell(second)}` };
}
