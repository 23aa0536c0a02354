import type { Entry, Log, LogIndex, Position, Term } from './types.ts';

/** The position before the first entry. */
export const positionBeforeFirstEntry: Position = { index: 0, term: 0 };

export const emptyLog: Log<never> = { base: positionBeforeFirstEntry, entries: [] };

export const lastIndex = (log: Log<unknown>): LogIndex => log.base.index + log.entries.length;

export const entryAt = <Command>(log: Log<Command>, index: LogIndex): Entry<Command> | undefined =>
  log.entries[index - log.base.index - 1];

/**
 * Undefined if the log has no entry at this index, because it is after the end of the log or before the end of the
 * snapshot.
 */
export const termAt = (log: Log<unknown>, index: LogIndex): Term | undefined =>
  index === log.base.index ? log.base.term : entryAt(log, index)?.term;

export const lastTerm = ({ base, entries }: Log<unknown>): Term =>
  entries.length === 0 ? base.term : entries[entries.length - 1]!.term;

export function entriesFrom<Command>(
  log: Log<Command>,
  index: LogIndex,
  limit: number,
): readonly Entry<Command>[] {
  const start = index - log.base.index - 1;
  return log.entries.slice(start, start + limit);
}

/** Replaces all entries after `index` with `tail`. */
export const replaceEntriesAfter = <Command>(
  { base, entries }: Log<Command>,
  index: LogIndex,
  tail: readonly Entry<Command>[],
): Log<Command> => ({ base, entries: entries.toSpliced(index - base.index, Infinity, ...tail) });

export const append = <Command>(log: Log<Command>, entry: Entry<Command>): Log<Command> => ({
  base: log.base,
  entries: log.entries.toSpliced(log.entries.length, 0, entry),
});

/** Discards the entries up to a position that the log contains. */
export const discardUpTo = <Command>({ base, entries }: Log<Command>, upTo: Position): Log<Command> => ({
  base: upTo,
  entries: entries.slice(upTo.index - base.index),
});

/**
 * Whether `later` contains all of `earlier`. Because of the Log Matching property, it is enough to compare the last
 * entry of `earlier` (§5.3).
 */
export const extendsLog = (later: Log<unknown>, earlier: Log<unknown>): boolean =>
  termAt(later, lastIndex(earlier)) === lastTerm(earlier);

/**
 * The index of the first entry with the same term as the entry at `index`. The log may begin after a snapshot, so the
 * search ends there.
 */
export function firstIndexOfTermAt(log: Log<unknown>, index: LogIndex): LogIndex {
  const term = termAt(log, index);
  let first = index;
  while (first > log.base.index && termAt(log, first - 1) === term) first -= 1;
  return first;
}

export function lastIndexOfTerm(log: Log<unknown>, term: Term): LogIndex | undefined {
  for (let index = lastIndex(log); index >= log.base.index; index--) {
    const found = termAt(log, index)!;
    if (found === term) return index;
    if (found < term) return undefined;
  }
  return undefined;
}
