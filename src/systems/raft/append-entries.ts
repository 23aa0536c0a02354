import { entryAt, firstIndexOfTermAt, lastIndex, replaceEntriesAfter, termAt } from './log.ts';
import type { AppendEntries, Conflict, Log, LogIndex } from './types.ts';

/** The result of AppendEntries on a follower's log. */
export type AppendEntriesResult<Command> =
  | { readonly success: true; readonly log: Log<Command>; readonly matchIndex: LogIndex }
  | { readonly success: false; readonly conflict: Conflict };

/** Steps 2 to 4 of the AppendEntries receiver (Figure 2). */
export function appendEntries<Command>(
  log: Log<Command>,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries<Command>,
): AppendEntriesResult<Command> {
  // All entries that a snapshot covers are committed, so they are the same on every server.
  const isInSnapshot = prevLogIndex < log.base.index;
  if (!isInSnapshot && termAt(log, prevLogIndex) !== prevLogTerm)
    return { success: false, conflict: conflictAt(log, prevLogIndex) };
  return { success: true, log: store(log, prevLogIndex, entries), matchIndex: prevLogIndex + entries.length };
}

/**
 * Deletes an entry only if it conflicts, which means that it has the same index and another term. It then also deletes
 * all entries after it. Messages can arrive out of order: one with entry 5 may arrive after one with entries 5 to 8. If
 * the follower always cut its log after the last entry of a message, it would lose entries 6 to 8. The leader believes
 * that they are stored, and may have committed them with this follower's help.
 */
function store<Command>(
  log: Log<Command>,
  prevLogIndex: LogIndex,
  entries: AppendEntries<Command>['entries'],
): Log<Command> {
  let skip = Math.max(0, log.base.index - prevLogIndex);
  while (skip < entries.length && termAt(log, prevLogIndex + skip + 1) === entries[skip]!.term) skip += 1;
  return skip < entries.length ? replaceEntriesAfter(log, prevLogIndex + skip, entries.slice(skip)) : log;
}

/**
 * Tells the leader where to continue its search for the point at which the logs diverge. The leader can skip a whole
 * term at a time (§5.3).
 */
export function conflictAt(log: Log<unknown>, index: LogIndex): Conflict {
  const entry = entryAt(log, index);
  if (entry === undefined) return { term: null, index: lastIndex(log) + 1 };
  return { term: entry.term, index: firstIndexOfTermAt(log, index) };
}

/**
 * Step 5 of the AppendEntries receiver. The message confirms the follower's log only up to the last entry that it
 * contains or refers to. Later entries may still differ from the leader's, even if the leader has committed more.
 */
export const followerCommit = (
  commitIndex: LogIndex,
  leaderCommit: LogIndex,
  lastNewIndex: LogIndex,
): LogIndex => Math.max(commitIndex, Math.min(leaderCommit, lastNewIndex));
