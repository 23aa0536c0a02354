import { describe, expect, it } from 'vitest';
import {
  append,
  discardUpTo,
  entriesFrom,
  entryAt,
  extendsLog,
  firstIndexOfTermAt,
  lastIndex,
  lastIndexOfTerm,
  lastTerm,
  replaceEntriesAfter,
  termAt,
} from './log.ts';
import { command, logWithTerms } from './testing.ts';

const compacted = discardUpTo(logWithTerms(1, 1, 2, 3, 3), { index: 2, term: 1 });

describe('a log', () => {
  it('numbers its entries from 1, even if the first ones were discarded', () => {
    expect([lastIndex(logWithTerms()), lastIndex(logWithTerms(1, 1)), lastIndex(compacted)]).toEqual([
      0, 2, 5,
    ]);
    expect(entryAt(logWithTerms(1, 1), 1)).toEqual(command(1, 1));
    expect(entryAt(compacted, 3)).toEqual(command(2, 3));
  });

  it('has no entry at 0, after its end, or in its snapshot', () => {
    expect([0, 3].map((index) => entryAt(logWithTerms(1, 1), index))).toEqual([undefined, undefined]);
    expect([1, 2, 6].map((index) => entryAt(compacted, index))).toEqual([undefined, undefined, undefined]);
  });

  it('knows the term of the position before its first entry', () => {
    expect([0, 1, 2].map((index) => termAt(logWithTerms(4), index))).toEqual([0, 4, undefined]);
    expect([1, 2, 3].map((index) => termAt(compacted, index))).toEqual([undefined, 1, 2]);
    expect([lastTerm(logWithTerms()), lastTerm(compacted)]).toEqual([0, 3]);
    expect(lastTerm(discardUpTo(logWithTerms(1, 2), { index: 2, term: 2 }))).toBe(2);
  });

  it('grows and shrinks without a change to the original log', () => {
    const log = logWithTerms(1, 1, 2);
    expect(append(log, command(2, 4))).toEqual(logWithTerms(1, 1, 2, 2));
    expect(replaceEntriesAfter(log, 1, [command(3, 2)])).toEqual(logWithTerms(1, 3));
    expect(replaceEntriesAfter(compacted, 3, []).entries).toEqual([command(2, 3)]);
    expect(log).toEqual(logWithTerms(1, 1, 2));
  });

  it('returns at most the requested number of entries', () => {
    expect(entriesFrom(compacted, 4, 1)).toEqual([command(3, 4)]);
    expect(entriesFrom(compacted, 4, 9)).toEqual([command(3, 4), command(3, 5)]);
    expect(entriesFrom(compacted, 6, 9)).toEqual([]);
  });

  it('extends another log if it contains the last entry of that log', () => {
    expect(extendsLog(logWithTerms(1, 2, 2), logWithTerms(1, 2))).toBe(true);
    expect(extendsLog(logWithTerms(1, 2), logWithTerms(1, 2))).toBe(true);
    expect(extendsLog(logWithTerms(1, 3, 3), logWithTerms(1, 2))).toBe(false);
    expect(extendsLog(logWithTerms(1), logWithTerms(1, 2))).toBe(false);
    expect(extendsLog(compacted, logWithTerms(1, 1, 2))).toBe(true);
  });

  it('finds the first and last entry of a term', () => {
    expect(firstIndexOfTermAt(logWithTerms(1, 2, 2, 2, 3), 4)).toBe(2);
    expect(firstIndexOfTermAt(compacted, 5)).toBe(4);
    expect([1, 2, 3, 4].map((term) => lastIndexOfTerm(logWithTerms(1, 2, 2, 4), term))).toEqual([
      1,
      3,
      undefined,
      4,
    ]);
    expect([1, 2].map((term) => lastIndexOfTerm(compacted, term))).toEqual([2, 3]);
    expect(lastIndexOfTerm(discardUpTo(logWithTerms(1, 3), { index: 2, term: 3 }), 1)).toBeUndefined();
  });
});
