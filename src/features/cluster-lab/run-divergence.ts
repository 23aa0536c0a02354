import { describeEvent } from '../../figures/describe-run.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';

/** The first difference between the original run and a changed one. */
export interface RunDivergence {
  /** The index of the first event that differs. */
  readonly event: number;
  readonly description: string;
}

/**
 * Returns null if the traces agree up to the end of the shorter one.
 *
 * @param from the number of leading events that are known to be equal
 */
export function findDivergence(first: IndexedTrace, second: IndexedTrace, from = 0): RunDivergence | null {
  const [one, other] = [first.trace.events, second.trace.events];
  const both = Math.min(one.length, other.length);
  // `from` can come from a link, so it may be out of range.
  let event = Math.min(from, both);
  while (event < both && deepEqual(one[event], other[event])) event += 1;
  if (event === both) return null;
  const describe = (frames: IndexedTrace) =>
    `${frames.trace.events[event]!.at} ms: ${describeEvent(frames, raftDescription, event)}`;
  return { event, description: `Original run, ${describe(first)} Changed run, ${describe(second)}` };
}
