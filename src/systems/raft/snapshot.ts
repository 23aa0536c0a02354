import { discardUpTo, termAt } from './log.ts';
import { membersAt } from './membership.ts';
import type { Log, LogIndex, Position, Server, RaftSnapshot } from './types.ts';

/**
 * A snapshot of the state after the last applied entry. Later entries may still be overwritten, and stay in the log
 * (§7).
 */
export const snapshotOf = <State, Command>(server: Server<State, Command>): RaftSnapshot<State> => ({
  last: { index: server.lastApplied, term: termAt(server.log, server.lastApplied)! },
  members: membersAt(server, server.lastApplied),
  machine: server.machine,
  sessions: server.sessions,
});

/**
 * Steps 5 to 7 of the InstallSnapshot receiver (Figure 13). Returns the log that remains after the snapshot
 * is installed, or null if the snapshot contains nothing new. Messages can arrive out of order, and an old
 * snapshot must not reset the state machine to an earlier state.
 *
 * If the log contains the snapshot's last entry, the entries before it are the same, and those after it are
 * kept, because the leader can already be counting on them. Otherwise, the whole log is discarded.
 */
export function installSnapshot<Command>(
  log: Log<Command>,
  commitIndex: LogIndex,
  last: Position,
): Log<Command> | null {
  if (last.index <= commitIndex) return null;
  return termAt(log, last.index) === last.term ? discardUpTo(log, last) : { base: last, entries: [] };
}
