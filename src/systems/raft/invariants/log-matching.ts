import { lastIndex, termAt } from '../log.ts';
import { wordsOf } from '../server-view.ts';
import type { LogIndex } from '../types.ts';
import { sameEntry, type Change, type Invariant } from './change.ts';
import type { Entries } from './entries.ts';

/**
 * If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the
 * given index (§5.3).
 *
 * It is enough to check that all entries with the same index and term are equal, and that the entries before them have
 * the same term. The earlier entries have passed the same check.
 */
export function logMatching(entries: Entries): Invariant {
  function flawAt(index: LogIndex, { node, after: { log } }: Change): string | undefined {
    const entry = log.entries[index - log.after.index - 1]!;
    const first = entries.at(index, entry.term);
    const previous = termAt(log, index - 1);
    if (first === undefined) {
      entries.add(index, { entry, previous, node });
      return undefined;
    }
    const where = `entry ${index} of term ${entry.term}`;
    if (!sameEntry(first.entry, entry))
      return `The logs of ${first.node} and ${node} both have an ${where}, but it’s “${wordsOf(first.entry)}” in one and “${wordsOf(entry)}” in the other.`;
    if (first.previous !== previous)
      return `The logs of ${first.node} and ${node} both have the ${where}, but the preceding entry is from term ${first.previous} in one and term ${previous} in the other.`;
    return undefined;
  }

  return {
    name: 'Log Matching',
    broken(change) {
      const last = lastIndex(change.after.log);
      for (let index = change.changedFrom; index <= last; index++) {
        const flaw = flawAt(index, change);
        if (flaw !== undefined) return flaw;
      }
      return undefined;
    },
  };
}
