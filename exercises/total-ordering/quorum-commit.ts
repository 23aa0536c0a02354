/**
 * Ana withdraws €80, and a moment later a fire destroys the leader. If it
 * confirmed too early, her withdrawal is gone. If it waits for every replica,
 * one crash stops the bank. Write the class that tells the leader how far its
 * log is committed. A position is the last entry that a replica has stored.
 *
 * ```text
 * The leader has 7 entries. n2 to n5 have acknowledged 4, 7, 2 and 5.
 * commitPosition() → 5
 * ```
 *
 * - Commit an entry only once a majority has stored it. That's more than half
 *   of all replicas, counting the leader, in a cluster of any size.
 * - Don't wait for more than a majority. Some followers never respond. Until an
 *   entry is committed, the commit position is 0.
 * - Acknowledgments can arrive late, or twice. A follower never loses an entry
 *   that it has acknowledged.
 */
// Lesson: docs/02-total-ordering/06-quorums-and-commit/index.mdx
import { unfinished } from '#course/unfinished';

export class CommitTracker {
  private followers: string[]; // every replica except the leader
  // What the leader has to remember:

  constructor(followers: string[]) {
    this.followers = followers;
  }

  /** The leader has stored the entries up to `position`. It sends them next. */
  onAppend(position: number): void {
    unfinished('record what the leader has stored');
  }

  /** A follower has stored the entries up to `position`. */
  onAck(follower: string, position: number): void {
    unfinished('record what the follower has stored');
  }

  /** Returns the position of the last committed entry. */
  commitPosition(): number {
    unfinished('find the highest position that a majority has reached');
  }
}
