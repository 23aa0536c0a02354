import { lastIndex, termAt } from '../log.ts';
import { formatEntry } from '../server-view.ts';
import type { LogIndex } from '../types.ts';
import { sameEntry, type ServerStateChange, type Invariant } from './state-change.ts';
import type { EntryHistory } from './entry-history.ts';

/**
 * If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the
 * given index (§5.3).
 *
 * It is enough to check that all entries with the same index and term are equal, and that the entries before them have
 * the same term. The earlier entries have passed the same check.
 */
export function logMatching(entries: EntryHistory): Invariant {
  function checkIndex(index: LogIndex, { node, after: { log } }: ServerStateChange): string | undefined {
    const entry = log.entries[index - log.base.index - 1]!;
    const first = entries.at(index, entry.term);
    const prevTerm = termAt(log, index - 1);
    if (first === undefined) {
      entries.add(index, { entry, prevTerm, node });
      return undefined;
    }
    const entryName = `entry ${index} of term ${entry.term}`;
    const logs =
      first.node === node
        ? `The log of ${node} and an earlier version of it`
        : `The logs of ${first.node} and ${node}`;
    if (!sameEntry(first.entry, entry))
      return `${logs} both have an ${entryName}, but it’s “${formatEntry(first.entry)}” in one and “${formatEntry(entry)}” in the other.`;
    if (first.prevTerm !== prevTerm)
      return `${logs} both have the ${entryName}, but the preceding entry is from term ${first.prevTerm} in one and term ${prevTerm} in the other.`;
    return undefined;
  }

  return {
    name: 'Log Matching',
    check(change) {
      const last = lastIndex(change.after.log);
      for (let index = change.changedFrom; index <= last; index++) {
        const violation = checkIndex(index, change);
        if (violation !== undefined) return violation;
      }
      return undefined;
    },
  };
}
