/**
 * The bank's old leader, n1, is back, with entries that were never committed.
 * Write the new leader's side of the repair. It confirms Mia's payment by
 * counting `matchIndex`, so that must never be a guess. With nine entries:
 *
 * ```text
 *                          nextIndex  matchIndex
 * the leader is elected           10           0
 * n1 rejects a request             7           0
 * n1 acknowledges entry 9         10           9
 * ```
 *
 * - A new leader guesses that the follower is up to date. It knows of no match.
 * - A request carries the entries from `nextIndex` on. You can limit how many.
 * - A rejection makes the leader back up. `nextIndexAfter` says how far.
 * - `matchIndex` is the highest index acknowledged in this term. Entries up to
 *   it are never sent again. Replies can be late, duplicated or out of order.
 *   Ignore those from earlier terms.
 */

export interface Entry {
  term: number;
  command: string;
}

/** Your functions only read this. The entry at index n is `log[n - 1]`. */
export interface Leader {
  currentTerm: number;
  log: Entry[];
  commitIndex: number;
}

/** The leader has one of these for each follower. */
export interface Progress {
  nextIndex: number;
  matchIndex: number;
}

export interface AppendEntries {
  term: number;
  /** Index and term of the entry before `entries`; both 0 if there is none. */
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}

/** Check `success` first. A newer term never gets here: the leader steps down. */
export type AppendEntriesReply =
  | { term: number; success: true; matchIndex: number }
  | Rejection;

export interface Rejection {
  term: number;
  success: false;
  /** The follower's term at `prevLogIndex`, or null if its log is too short. */
  conflictTerm: number | null;
  /** Its first index with that term, or else the first index that it lacks. */
  conflictIndex: number;
}

/** Where to resume, going by this rejection alone. It skips a whole term. */
function nextIndexAfter(rejection: Rejection, log: Entry[]): number {
  const at = log.findLastIndex(
    (entry) => entry.term === rejection.conflictTerm,
  );
  return at === -1 ? rejection.conflictIndex : at + 2;
}

export function initialProgress(leader: Leader): Progress {
  // BEGIN SOLUTION: return what a new leader assumes about a follower
  return { nextIndex: leader.log.length + 1, matchIndex: 0 };
  // END SOLUTION
}

export function nextAppendEntries(
  leader: Leader,
  progress: Progress,
): AppendEntries {
  // BEGIN SOLUTION: return the next request for this follower
  const prevLogIndex = progress.nextIndex - 1;
  return {
    term: leader.currentTerm,
    prevLogIndex,
    prevLogTerm: leader.log[prevLogIndex - 1]?.term ?? 0,
    entries: leader.log.slice(prevLogIndex),
    leaderCommit: leader.commitIndex,
  };
  // END SOLUTION
}

export function handleAppendEntriesReply(
  leader: Leader,
  progress: Progress,
  reply: AppendEntriesReply,
): void {
  // BEGIN SOLUTION: update progress
  if (reply.term < leader.currentTerm) return;
  if (reply.success) {
    progress.matchIndex = Math.max(progress.matchIndex, reply.matchIndex);
    progress.nextIndex = progress.matchIndex + 1;
  } else {
    const resumeAt = nextIndexAfter(reply, leader.log);
    // A late rejection refers to a request from before the match was known.
    progress.nextIndex = Math.max(resumeAt, progress.matchIndex + 1);
  }
  // END SOLUTION
}
