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
import type { Io, Server, WalRecord } from '#course/raft-server';
import { finishStep } from '#solution/raft/persist-before-reply';
import { stage3 } from '#solution/raft/server-commit';

/**
 * Runs at every start, with the write-ahead log from its oldest record on.
 * `server` is a new follower in term 0, with an empty log.
 */
export function recover(server: Server, io: Io, records: WalRecord[]): void {
  // BEGIN SOLUTION: rebuild the server from its records
  for (const record of records) {
    if (record.kind === 'termAndVote') {
      server.currentTerm = record.currentTerm;
      server.votedFor = record.votedFor;
    } else if (record.kind === 'append') {
      server.log.push(...record.entries);
    } else {
      server.log = server.log.slice(0, record.index - 1);
    }
  }
  // commitIndex stays 0 until a leader says what's committed.
  io.resetElectionTimer();
  // END SOLUTION
}

export const stage4 = { ...stage3, finishStep, recover };
