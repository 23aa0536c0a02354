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

export class CommitTracker {
  private followers: string[]; // every replica except the leader
  // What the leader has to remember:
  // BEGIN SOLUTION: add the fields
  // GIVEN
  private leaderPosition = 0;
  private ackedPositions = new Map<string, number>();
  // END SOLUTION

  constructor(followers: string[]) {
    this.followers = followers;
  }

  /** The leader has stored the entries up to `position`. It sends them next. */
  onAppend(position: number): void {
    // BEGIN SOLUTION: record what the leader has stored
    this.leaderPosition = position;
    // END SOLUTION
  }

  /** A follower has stored the entries up to `position`. */
  onAck(follower: string, position: number): void {
    // BEGIN SOLUTION: record what the follower has stored
    const known = this.ackedPositions.get(follower) ?? 0;
    // A late acknowledgment is older than what the leader already knows.
    this.ackedPositions.set(follower, Math.max(known, position));
    // END SOLUTION
  }

  /** Returns the position of the last committed entry. */
  commitPosition(): number {
    // BEGIN SOLUTION: find the highest position that a majority has reached
    const positions = [this.leaderPosition];
    for (const follower of this.followers) {
      positions.push(this.ackedPositions.get(follower) ?? 0);
    }
    // Highest first. Without a comparator, JavaScript would sort them as text.
    positions.sort((a, b) => b - a);
    const majority = Math.floor(positions.length / 2) + 1;
    // Assumes that this leader wrote the entry. In Raft, one from an earlier
    // term can be on a majority and still be overwritten.
    return positions[majority - 1] ?? 0;
    // END SOLUTION
  }
}
