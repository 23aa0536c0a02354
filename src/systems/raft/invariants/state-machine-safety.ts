import { emptyLog, entryAt, lastIndex } from '../log.ts';
import { formatEntry } from '../server-view.ts';
import type { Entry, LogIndex } from '../types.ts';
import { sameEntry, type ServerStateChange, type Invariant } from './state-change.ts';
import type { CommitHistory } from './commit-history.ts';
import type { EntryHistory } from './entry-history.ts';

/**
 * If a server has applied a log entry at a given index to its state machine, no other server will ever apply a
 * different log entry for the same index (§5.4.3). Checked as soon as a server considers an entry committed, because it
 * will then apply that entry.
 */
export function stateMachineSafety(committed: CommitHistory, entries: EntryHistory): Invariant {
  function check(change: ServerStateChange): string | undefined {
    const { node, before, after } = change;
    const { log, commitIndex, lastApplied, role } = after;
    if (lastApplied > commitIndex)
      return `${node} has applied entry ${lastApplied}, but its commitIndex is only ${commitIndex}.`;
    if (commitIndex > lastIndex(log))
      return `The commitIndex of ${node} is ${commitIndex}, but its log ends at ${lastIndex(log)}.`;
    // This also finds an entry that changed after it was committed and before it was applied.
    const from = Math.min(before?.commitIndex ?? 0, before?.lastApplied ?? 0, commitIndex) + 1;
    // An entry can be committed and compacted in the same step. A leader never overwrites entries, so its
    // previous log still has them.
    const compacted = log.base.index < from ? [] : entries.logUpTo(log.base, from);
    const previousLog = before !== null && role === 'leader' ? before.log : emptyLog;
    for (let index = from; index <= commitIndex; index++) {
      const entry = entryAt(log, index) ?? compacted[index - from] ?? entryAt(previousLog, index);
      if (entry === undefined && index > committed.last) committed.add(index, undefined);
      const violation = entry && checkIndex(index, entry, change);
      if (violation !== undefined) return violation;
    }
    return before?.log.base === log.base ? undefined : checkSnapshot(change);
  }

  function checkIndex(
    index: LogIndex,
    entry: Entry<unknown>,
    { node, at, after }: ServerStateChange,
  ): string | undefined {
    const commit = committed.at(index);
    if (commit === undefined) {
      committed.add(index, { entry, commitTerm: after.currentTerm, node, at });
      return undefined;
    }
    if (sameEntry(commit.entry, entry)) return undefined;
    const verb = index <= after.lastApplied ? 'applied' : 'is about to apply';
    return `${node} ${verb} “${formatEntry(entry)}” of term ${entry.term} as entry ${index}, where ${commit.node} committed “${formatEntry(commit.entry)}” of term ${commit.entry.term} at ${commit.at}ms.`;
  }

  /** A snapshot contains no entries, only the index and term of its last one. */
  function checkSnapshot({ node, after: { log } }: ServerStateChange): string | undefined {
    const { index, term } = log.base;
    const commit = committed.at(index);
    if (index === 0 || commit === undefined || commit.entry.term === term) return undefined;
    return `The snapshot of ${node} ends with entry ${index} of term ${term}, but entry ${index} of term ${commit.entry.term} was committed at ${commit.at}ms by ${commit.node}.`;
  }

  return { name: 'State Machine Safety', check };
}
