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
// Lesson: docs/03-raft/13-a-complete-raft-server/index.mdx
import { unfinished } from '#course/unfinished';
import type { Server } from '#course/raft-server';
import { stage2 } from '#exercise/raft/server-replication';

/**
 * Runs on the leader after every event, and updates `server.commitIndex`.
 * `server.progress.values()` has each follower's `matchIndex`.
 */
export function advanceCommitIndex(server: Server): void {
  unfinished('commit the highest entry that is safe');
}

export const stage3 = { ...stage2, advanceCommitIndex };
