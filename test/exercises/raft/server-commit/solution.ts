/**
 * The bank tells Ana that she has paid as soon as her entry is committed. You
 * fixed that rule for three servers, but the bank is about to add a fourth and
 * a fifth. Write it for a cluster of any size. Here, n1 leads five servers:
 *
 * ```text
 * n1's log has 9 entries, all from its own term
 * matchIndex   n2: 9   n3: 7   n4: 4   n5: 0     → commitIndex 7
 * ```
 *
 * - Commit as much as a majority has stored. That's more than half of all
 *   members, and the leader has its whole log.
 * - Never commit what a later leader could overwrite. Only an entry from the
 *   current term is safe by counting. It commits all the entries before it.
 * - `commitIndex` never decreases. A new leader can know of more committed
 *   entries than its followers have acknowledged so far.
 */
import type { Server } from '#course/raft-server';
import { stage2 } from '#solution/raft/server-replication';

/**
 * Runs on the leader after every event, and updates `server.commitIndex`.
 * `server.progress.values()` has each follower's `matchIndex`.
 */
export function advanceCommitIndex(server: Server): void {
  // BEGIN SOLUTION: commit the highest entry that is safe
  const stored = [server.log.length];
  for (const { matchIndex } of server.progress.values()) {
    stored.push(matchIndex);
  }
  stored.sort((a, b) => b - a);
  // This server and all before it in the array are more than half.
  const index = stored[Math.floor(server.members.length / 2)] ?? 0;
  // An older entry can be overwritten although a majority has it: Figure 8.
  if (server.log[index - 1]?.term !== server.currentTerm) return;
  server.commitIndex = Math.max(server.commitIndex, index);
  // END SOLUTION
}

export const stage3 = { ...stage2, advanceCommitIndex };
