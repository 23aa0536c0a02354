/**
 * The bank's data center loses power. Your `finishStep` has saved everything,
 * as one record for each write. Yet after the restart, there are two leaders,
 * and Ana is charged for a payment that was never committed. Fix `recover`.
 *
 * ```text
 * { kind: 'termAndVote', currentTerm: 2, votedFor: 'n3' }
 * { kind: 'append', entries: [Ana, Ben] }
 * { kind: 'truncateFrom', index: 2 }
 * { kind: 'append', entries: [Cleo] }       → the log is Ana, Cleo
 * ```
 *
 * - Restore everything that other servers rely on. That's the state after the
 *   last record: one vote per term, and every entry that wasn't deleted.
 * - Assume nothing that isn't on disk. The records don't say who leads, or
 *   which entries are committed. The state machine starts empty.
 * - Rejoin the cluster. Even if all servers restart together, or start for the
 *   first time, one of them must start an election.
 */
// Lesson: docs/03-raft/13-a-complete-raft-server/index.mdx
import type { Io, Server, WalRecord } from '#course/raft-server';
import { finishStep } from '#exercise/raft/persist-before-reply';
import { stage3 } from '#exercise/raft/server-commit';

/**
 * Runs at every start, with the write-ahead log from its oldest record on.
 * `server` is a new follower in term 0, with an empty log.
 */
export function recover(server: Server, io: Io, records: WalRecord[]): void {
  for (const record of records) {
    if (record.kind === 'termAndVote') {
      server.currentTerm = record.currentTerm;
    } else if (record.kind === 'append') {
      server.log.push(...record.entries);
    } else {
      server.log = server.log.slice(0, record.index);
    }
  }
  server.commitIndex = server.log.length;
  io.resetElectionTimer();
}

export const stage4 = { ...stage3, finishStep, recover };
