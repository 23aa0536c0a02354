/**
 * An airline runs Raft on three servers. Its `advanceCommitIndex` has passed
 * code review, yet it can confirm Ana's seat and then lose it. Prove that, and
 * then fix it. You control the cluster, which starts with empty logs:
 *
 * ```text
 * cluster.elect('n1', 'n2');   // n2 votes for n1, which leads term 1
 * cluster.book('Ana');         // n1 appends entry 1
 * cluster.replicateTo('n2');   // two of three have it: committed
 * cluster.elect('n3', 'n2');   // fails: n2's log is more up to date
 * ```
 *
 * - Break it. In `loseBooking`, get a booking committed, and then elect a
 *   leader that doesn't have it. This always runs against the original code.
 * - Fix it. With your `advanceCommitIndex`, no run may lose a committed booking
 *   or lower a server's `commitIndex`.
 * - Keep selling seats. A leader's new booking must be committed, with all the
 *   entries before it, as soon as two servers have it.
 */

export type Server = 'n1' | 'n2' | 'n3';

export interface Cluster {
  /** Replaces the leader in a new term, if the voter agrees. Adds no no-op. */
  elect(candidate: Server, voter: Server): void;
  /** The leader appends a booking to its own log. */
  book(passenger: string): void;
  /** The leader sends the first entry that this follower lacks, if any. */
  replicateTo(follower: Server): void;
}

export function loseBooking(cluster: Cluster): void {
  // BEGIN SOLUTION: get a booking committed, then elect a leader that lacks it
  cluster.elect('n1', 'n2');
  cluster.book('Ana'); // term 1, only on n1
  cluster.elect('n3', 'n2');
  cluster.book('Ben'); // term 2, only on n3
  cluster.elect('n1', 'n2');
  cluster.replicateTo('n2'); // Ana is on a majority, but n2's log ends in term 1
  cluster.elect('n3', 'n2'); // so n3's log, which ends in term 2, looks newer
  // END SOLUTION
}

export interface Leader {
  currentTerm: number;
  commitIndex: number;
  /** The first entry has index 1. */
  log: { index: number; term: number }[];
  /** For each of the two followers, the last index known to match. */
  matchIndex: number[];
}

/** Returns the leader's new commitIndex. Runs after each `replicateTo`. */
export function advanceCommitIndex(leader: Leader): number {
  // BEGIN SOLUTION: fix the bug
  let commitIndex = leader.commitIndex;
  for (const entry of leader.log) {
    // A replica of an older entry doesn't stop its server from voting for a
    // candidate that lacks it. A later entry from this term commits it instead.
    if (entry.term !== leader.currentTerm) continue;
    const followers = leader.matchIndex.filter((match) => match >= entry.index);
    const replicas = 1 + followers.length;
    // Two is a majority of three. With more servers, this would lose bookings.
    if (replicas >= 2 && entry.index > commitIndex) commitIndex = entry.index;
  }
  return commitIndex;
  // END SOLUTION
}
