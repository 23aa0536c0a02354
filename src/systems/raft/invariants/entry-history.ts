import type { NodeId } from '../../../sim/index.ts';
import { positionBeforeFirstEntry } from '../log.ts';
import type { Entry, LogIndex, Position, Term } from '../types.ts';

/** An entry as it was first seen in a log, and the term of the entry before it. */
export interface ObservedEntry {
  readonly entry: Entry<unknown>;
  readonly prevTerm: Term | undefined;
  readonly node: NodeId;
}

/** All entries that the logs of a run have contained so far, even if they are only in snapshots now. */
export interface EntryHistory {
  /** The last entry of the latest term. The log that ends with it contains every committed entry. */
  readonly latest: Position;
  at(index: LogIndex, term: Term): ObservedEntry | undefined;
  add(index: LogIndex, observed: ObservedEntry): void;
  /** A log from index `first` on. Because of Log Matching, its last entry determines all others. */
  logUpTo(last: Position, first: LogIndex): readonly (Entry<unknown> | undefined)[];
}

export function createEntryHistory(): EntryHistory {
  const byIndex: ObservedEntry[][] = [];
  let latest = positionBeforeFirstEntry;
  const at = (index: LogIndex, term: Term) => byIndex[index]?.find(({ entry }) => entry.term === term);
  return {
    get latest() {
      return latest;
    },
    at,
    add(index, observed) {
      const { term } = observed.entry;
      if (term > latest.term || (term === latest.term && index > latest.index)) latest = { index, term };
      (byIndex[index] ??= []).push(observed);
    },
    logUpTo(last, first) {
      const log: (Entry<unknown> | undefined)[] = [];
      let term: Term | undefined = last.term;
      for (let { index } = last; index >= first && term !== undefined; index--) {
        const observed = at(index, term);
        log[index - first] = observed?.entry;
        term = observed?.prevTerm;
      }
      return log;
    },
  };
}
