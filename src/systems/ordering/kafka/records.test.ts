import { describe, expect, it } from 'vitest';
import { endOfEpoch, deduplicatedOffset, type LogRecord, type ProducerIdAndSequence } from './records.ts';

const record = (producer: ProducerIdAndSequence | null, leaderEpoch = 0): LogRecord => ({
  key: 'k',
  value: { client: 'ana', request: 1, command: 'v' },
  leaderEpoch,
  producer,
});
const upTo = (id: string, last: number) =>
  Array.from({ length: last + 1 }, (_, sequence) => record({ id, sequence }));

describe('a leader that checks sequence numbers', () => {
  it('appends the next number of a producer', () => {
    expect(deduplicatedOffset(upTo('p', 2), { id: 'p', sequence: 3 })).toBe(3);
  });

  it('recognizes each of the last five records, and returns its offset', () => {
    const records = [record(null), ...upTo('p', 6)];
    expect(deduplicatedOffset(records, { id: 'p', sequence: 6 })).toBe(7);
    expect(deduplicatedOffset(records, { id: 'p', sequence: 2 })).toBe(3);
    expect(deduplicatedOffset(records, { id: 'p', sequence: 1 })).toBeNull();
  });

  it('rejects a gap, so that a retry cannot be overtaken', () => {
    expect(deduplicatedOffset(upTo('p', 2), { id: 'p', sequence: 4 })).toBeNull();
  });

  it('distinguishes producers, and accepts any number from an unknown one', () => {
    expect(deduplicatedOffset(upTo('p', 2), { id: 'q', sequence: 0 })).toBe(3);
    expect(deduplicatedOffset(upTo('p', 2), { id: 'q', sequence: 17 })).toBe(3);
  });

  it('accepts duplicates from a producer that is not idempotent', () => {
    expect(deduplicatedOffset([record(null)], null)).toBe(1);
  });
});

describe('the end of an epoch', () => {
  const records = [record(null, 0), record(null, 0), record(null, 2)];

  it('is one after the last record of the epoch, or of the largest one before it', () => {
    expect(endOfEpoch(records, 0)).toEqual({ epoch: 0, end: 2 });
    expect(endOfEpoch(records, 1)).toEqual({ epoch: 0, end: 2 });
    expect(endOfEpoch(records, 5)).toEqual({ epoch: 2, end: 3 });
  });

  it('is 0 if the log has no such epoch', () => {
    expect(endOfEpoch([], 3)).toEqual({ epoch: -1, end: 0 });
  });
});
