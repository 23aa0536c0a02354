import { describe, expect, it } from 'vitest';
import { advanceCommit } from './commit.ts';
import { logWithTerms } from './testing.ts';

describe('advanceCommit', () => {
  it('commits an entry that a majority has stored', () => {
    expect(advanceCommit(logWithTerms(1, 1, 1), 0, 1, [3, 2, 1])).toBe(2);
    expect(advanceCommit(logWithTerms(1, 1, 1), 0, 1, [3, 0, 0])).toBe(0);
    expect(advanceCommit(logWithTerms(1, 1, 1, 1), 0, 1, [4, 3, 2, 1])).toBe(2);
  });

  it('never lowers the commit index', () => {
    expect(advanceCommit(logWithTerms(1, 1, 1), 3, 1, [3, 2, 2])).toBe(3);
  });

  it('does not commit an entry from an earlier term, although a majority has it (Figure 8, c)', () => {
    expect(advanceCommit(logWithTerms(1, 2), 1, 4, [2, 2, 2, 1, 1])).toBe(1);
  });

  it('commits it together with a later entry from its own term (Figure 8, e)', () => {
    expect(advanceCommit(logWithTerms(1, 2, 4), 1, 4, [3, 3, 3, 1, 1])).toBe(3);
  });
});
