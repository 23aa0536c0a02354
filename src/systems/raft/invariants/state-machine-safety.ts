import { emptyLog, entryAt, lastIndex } from '../log.ts';
import { wordsOf, type Observed } from '../server-view.ts';
import type { Entry, LogIndex } from '../types.ts';
import { sameEntry, type Change, type Invariant } from './change.ts';
import type { Commit, Committed } from './committed.ts';
import type { Entries } from './entries.ts';

/**
 * If a server has applied a log entry at a given index to its state machine, no other server will ever apply a
 * different log entry for the same index (§5.4.3). Checked as soon as a server considers an entry committed, because it
 * will then apply that entry.
 */
export function stateMachineSafety(committed: Committed, entries: Entries): Invariant {
  function broken(change: Change): string | undefined {
    const { node, before, after } = change;
    const { log, commitIndex, lastApplied, role } = after;
    if (lastApplied > commitIndex)
      return `${node} has applied entry ${lastApplied}, but its commitIndex is only ${commitIndex}.`;
    if (commitIndex > lastIndex(log))
      return `The commitIndex of ${node} is ${commitIndex}, but its log ends at ${lastIndex(log)}.`;
    // This also finds an entry that changed after it was committed and before it was applied.
    const from = Math.min(before?.commitIndex ?? 0, before?.lastApplied ?? 0, commitIndex) + 1;
    // An entry can be committed and put into a snapshot in the same step. A leader keeps what it had before.
    const compacted = log.after.index < from ? [] : entries.logUpTo(log.after, from);
    const kept = before !== null && role === 'leader' ? before.log : emptyLog;
    for (let index = from; index <= commitIndex; index++) {
      const entry = entryAt(log, index) ?? compacted[index - from] ?? entryAt(kept, index);
      if (entry === undefined && index > committed.last) committed.add(index, undefined);
      const flaw = entry && flawAt(index, entry, change);
      if (flaw !== undefined) return flaw;
    }
    return before?.log.after === log.after ? undefined : flawOfSnapshot(change);
  }

  function flawAt(index: LogIndex, entry: Entry<unknown>, { node, at, after }: Change): string | undefined {
    const commit = committed.at(index);
    if (commit === undefined) {
      committed.add(index, { entry, inTerm: after.currentTerm, by: node, at });
      return undefined;
    }
    return sameEntry(commit.entry, entry) ? undefined : apart(index, commit, node, after, entry);
  }

  /** A snapshot contains no entries, only the index and term of its last one. */
  function flawOfSnapshot({ node, after: { log } }: Change): string | undefined {
    const { index, term } = log.after;
    const commit = committed.at(index);
    if (index === 0 || commit === undefined || commit.entry.term === term) return undefined;
    return `The snapshot of ${node} ends with entry ${index} of term ${term}, but entry ${index} of term ${commit.entry.term} was committed at ${commit.at}ms by ${commit.by}.`;
  }

  return { name: 'State Machine Safety', broken };
}

function apart(
  index: LogIndex,
  commit: Commit,
  node: string,
  { lastApplied }: Observed,
  entry: Entry<unknown>,
): string {
  const did = index <= lastApplied ? 'applied' : 'is about to apply';
  return `${node} ${did} “${wordsOf(entry)}” of term ${entry.term} as entry ${index}, where ${commit.by} committed “${wordsOf(commit.entry)}” of term ${commit.entry.term} at ${commit.at}ms.`;
}
