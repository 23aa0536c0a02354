import type { NodeId, Time } from '../../../sim/index.ts';
import { deepEqual } from '../../../lib/data/deep-equal.ts';
import { lastIndex } from '../log.ts';
import type { RaftServerView } from '../server-view.ts';
import type { Entry, LogIndex } from '../types.ts';

/** How one event changed one server. */
export interface ServerStateChange {
  readonly node: NodeId;
  readonly at: Time;
  /** The state before the event, or null if the server was down and now starts from its disk. */
  readonly before: RaftServerView | null;
  readonly after: RaftServerView;
  /**
   * The first index at which the log is different or has become shorter. It is after the end of the log if nothing
   * changed.
   */
  readonly changedFrom: LogIndex;
}

/**
 * An invariant that's checked after every change in a run. `check` returns a description if the change
 * violates it.
 */
export interface Invariant {
  readonly name: string;
  check(change: ServerStateChange): string | undefined;
  /** Called when a server crashes or is shut down. */
  onDown?(node: NodeId): void;
}

export function diffServerState(
  node: NodeId,
  at: Time,
  before: RaftServerView | null,
  after: RaftServerView,
): ServerStateChange {
  return {
    node,
    at,
    before,
    after,
    changedFrom: before ? firstChange(before, after) : after.log.base.index + 1,
  };
}

/**
 * The first index at which two logs differ. It skips the entries that the server knew to be committed,
 * because they were checked at that time, so only the few uncommitted entries are compared.
 */
function firstChange(
  { log: oldLog, commitIndex }: RaftServerView,
  { log: newLog }: RaftServerView,
): LogIndex {
  const end = Math.min(lastIndex(oldLog), lastIndex(newLog));
  const from = Math.max(oldLog.base.index, newLog.base.index, commitIndex) + 1;
  const [oldEntries, newEntries] = [oldLog.entries, newLog.entries];
  const [oldFirst, newFirst] = [oldLog.base.index + 1, newLog.base.index + 1];
  if (oldEntries !== newEntries || oldFirst !== newFirst) {
    for (let index = from; index <= end; index++)
      if (!sameEntry(oldEntries[index - oldFirst]!, newEntries[index - newFirst]!)) return index;
  }
  // If a snapshot covers more than the old log, the entries begin after the snapshot.
  return Math.max(end, newLog.base.index) + 1;
}

/** Servers in the same world share entries by reference. Only copies need a deep comparison. */
export const sameEntry = (a: Entry<unknown>, b: Entry<unknown>): boolean => a === b || deepEqual(a, b);
