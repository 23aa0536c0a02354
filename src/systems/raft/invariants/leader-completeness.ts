import type { NodeId } from '../../../sim/index.ts';
import { termAt } from '../log.ts';
import type { RaftServerView } from '../server-view.ts';
import type { LogIndex } from '../types.ts';
import type { ServerStateChange, Invariant } from './state-change.ts';
import type { CommitRecord, CommitHistory } from './commit-history.ts';

/**
 * If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all
 * higher-numbered terms (§5.4). Checked for each new leader, and for existing leaders when a server in an earlier term
 * commits more entries.
 */
export function leaderCompleteness(committed: CommitHistory): Invariant {
  const leaders = new Map<NodeId, RaftServerView>();
  let checked: LogIndex = 0;

  /** Because of Log Matching, a leader that has the last of these entries has all of them. */
  function checkNewLeader(node: NodeId, leader: RaftServerView): string | undefined {
    let last = committed.last;
    while (last > 0 && !isEarlierTerm(committed.at(last), leader)) last -= 1;
    if (last === 0 || hasEntry(leader, last, committed)) return undefined;
    let first = last;
    while (first > 1 && !hasEntry(leader, first - 1, committed)) first -= 1;
    return describeMissing(node, leader, first, committed.at(first)!);
  }

  /** Checks the entries that any server has committed since the last change. */
  function checkNewCommits(): string | undefined {
    for (; checked < committed.last; checked++) {
      for (const [node, leader] of leaders) {
        const commit = committed.at(checked + 1);
        if (commit && isEarlierTerm(commit, leader) && !hasEntry(leader, checked + 1, committed))
          return describeMissing(node, leader, checked + 1, commit);
      }
    }
    return undefined;
  }

  function check({ node, before, after }: ServerStateChange): string | undefined {
    if (after.role !== 'leader') leaders.delete(node);
    else {
      leaders.set(node, after);
      const isNew = before?.role !== 'leader' || before.currentTerm !== after.currentTerm;
      const violation = isNew ? checkNewLeader(node, after) : undefined;
      if (violation !== undefined) return violation;
    }
    return checkNewCommits();
  }

  return { name: 'Leader Completeness', check, onDown: (node) => void leaders.delete(node) };
}

const isEarlierTerm = (commit: CommitRecord | undefined, leader: RaftServerView): boolean =>
  commit !== undefined && commit.commitTerm < leader.currentTerm;

/** An entry that was never observed doesn't count as missing. */
function hasEntry({ log }: RaftServerView, index: LogIndex, committed: CommitHistory): boolean {
  const commit = committed.at(index);
  return commit === undefined || index <= log.base.index || termAt(log, index) === commit.entry.term;
}

const describeMissing = (
  node: NodeId,
  leader: RaftServerView,
  index: LogIndex,
  { entry, at }: CommitRecord,
): string =>
  `Entry ${index} of term ${entry.term} was committed at ${at}ms, but is missing from the log of ${node}, leader of term ${leader.currentTerm}.`;
