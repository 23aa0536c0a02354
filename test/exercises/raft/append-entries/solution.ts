/**
 * Ben's payment was confirmed, and then it disappeared. The follower that had
 * stored it runs the `handleAppendEntries` below. Fix it, and check what else
 * your fix affects. A request can be delayed or duplicated, and can carry any
 * part of the leader's log:
 *
 * ```text
 * prevLogIndex 0, entries [Ana]   the log is Ana
 * prevLogIndex 1, entries [Ben]   the log is Ana, Ben
 * the first request again         the log is Ana: Ben's payment is gone
 * ```
 *
 * - Store the leader's entries. Each belongs at its index in the leader's log.
 * - Delete entries only at a conflict. That's the same index with a different
 *   term. Everything after a conflict goes too.
 * - Acknowledge only what's known to match. The leader counts the reply's
 *   `matchIndex` toward a majority. It must cover the request's entries.
 * - Commit only what's known to match. Within that limit, `commitIndex` follows
 *   `leaderCommit`. It never decreases.
 * - Keep the checks that work. Reject an older term or a failed consistency
 *   check. A newer term is always adopted, and only that clears `votedFor`.
 */

export interface Entry {
  term: number;
  command: string;
}

export interface Follower {
  currentTerm: number;
  votedFor: string | null;
  /** Indexes start at 1: the entry at index n is `log[n - 1]`. */
  log: Entry[];
  commitIndex: number;
}

export interface AppendEntries {
  term: number;
  /** The index and term of the leader's entry just before `entries`. */
  prevLogIndex: number;
  prevLogTerm: number;
  /** Empty in a heartbeat. */
  entries: Entry[];
  leaderCommit: number;
}

export interface AppendEntriesReply {
  /** The follower's `currentTerm`. */
  term: number;
  success: boolean;
  /** On success: both logs are identical up to this index. */
  matchIndex: number;
}

/** Returns 0 for index 0, and undefined past the end of the log. */
function termAt(log: Entry[], index: number): number | undefined {
  return index === 0 ? 0 : log[index - 1]?.term;
}

/** Updates `follower`, and returns its reply. */
export function handleAppendEntries(
  follower: Follower,
  request: AppendEntries,
): AppendEntriesReply {
  // BEGIN SOLUTION: store the entries, and reply
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  if (request.term > follower.currentTerm) {
    follower.currentTerm = request.term;
    follower.votedFor = null;
  }
  const term = follower.currentTerm;
  const isConsistent = termAt(follower.log, prevLogIndex) === prevLogTerm;
  if (request.term < term || !isConsistent) {
    return { term, success: false, matchIndex: 0 };
  }

  for (const [i, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + i;
    if (termAt(follower.log, index) === entry.term) continue;
    follower.log.splice(index - 1);
    follower.log.push(entry);
  }

  // Entries after the request's last one might be left over from an old leader.
  const matchIndex = prevLogIndex + entries.length;
  const committed = Math.min(leaderCommit, matchIndex);
  follower.commitIndex = Math.max(follower.commitIndex, committed);
  // The caller has to persist the term, the vote and the log before it replies,
  // or a restart can lose an entry that the leader has counted.
  return { term, success: true, matchIndex };
  // END SOLUTION
}
