import type { NodeId, Time } from '../../../sim/index.ts';
import { sameState } from '../../voting/index.ts';
import { lastIndex } from '../log.ts';
import type { Observed } from '../server-view.ts';
import type { Entry, LogIndex } from '../types.ts';

/** How one event changed one server. */
export interface Change {
  readonly node: NodeId;
  readonly at: Time;
  /** The state before the event, or null if the server was down and now starts from its disk. */
  readonly before: Observed | null;
  readonly after: Observed;
  /**
   * The first index at which the log is different or has become shorter. It is after the end of the log if nothing
   * changed.
   */
  readonly changedFrom: LogIndex;
}

/** An invariant, checked after every change in a run. `broken` returns a sentence if the change violates it. */
export interface Invariant {
  readonly name: string;
  broken(change: Change): string | undefined;
  /** The server crashed, or was shut down. */
  down?(node: NodeId): void;
}

export function changeOf(node: NodeId, at: Time, before: Observed | null, after: Observed): Change {
  return {
    node,
    at,
    before,
    after,
    changedFrom: before ? firstChange(before, after) : after.log.after.index + 1,
  };
}

/**
 * Skips the entries that the server knew to be committed, because they were checked when it learnt that. So only the
 * few uncommitted entries are compared, not the whole log.
 */
function firstChange({ log: one, commitIndex }: Observed, { log: other }: Observed): LogIndex {
  const end = Math.min(lastIndex(one), lastIndex(other));
  const from = Math.max(one.after.index, other.after.index, commitIndex) + 1;
  const [mine, theirs] = [one.entries, other.entries];
  const [myFirst, theirFirst] = [one.after.index + 1, other.after.index + 1];
  if (mine !== theirs || myFirst !== theirFirst) {
    for (let index = from; index <= end; index++)
      if (!sameEntry(mine[index - myFirst]!, theirs[index - theirFirst]!)) return index;
  }
  // If a snapshot covers more than the old log, the entries begin after the snapshot.
  return Math.max(end, other.after.index) + 1;
}

/** Servers in the same world share entries by reference. Only copies need a deep comparison. */
export const sameEntry = (one: Entry<unknown>, other: Entry<unknown>): boolean =>
  one === other || sameState(one, other);
