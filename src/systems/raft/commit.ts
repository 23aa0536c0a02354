import { termAt } from './log.ts';
import { quorumValue } from './majority.ts';
import type { Log, LogIndex, Term } from './types.ts';

/**
 * The last rule for leaders (Figure 2): commits the entries that a majority has stored, if the last of them is from the
 * leader's own term. An entry from an earlier term can be on a majority of the servers and still be overwritten: a
 * server with a shorter log that ends in a later term can win an election (Figure 8). Once an entry from the leader's
 * own term is on a majority, no such server can win, and all entries before it are safe too (§5.4.2).
 *
 * @param matchIndexes for each member, including the leader, the index up to which its log is known to match the
 * leader's
 */
export function advanceCommit(
  log: Log<unknown>,
  commitIndex: LogIndex,
  currentTerm: Term,
  matchIndexes: readonly LogIndex[],
): LogIndex {
  const quorumIndex = quorumValue(matchIndexes);
  return quorumIndex > commitIndex && termAt(log, quorumIndex) === currentTerm ? quorumIndex : commitIndex;
}
