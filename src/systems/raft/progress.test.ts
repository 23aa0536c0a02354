import { describe, expect, it } from 'vitest';
import { progressAfter } from './progress.ts';
import { logWithTerms } from './testing.ts';

const log = logWithTerms(1, 1, 4, 4, 5, 5, 6, 6, 6);
const rejection = (term: number | null, index: number) =>
  ({ success: false, conflict: { term, index } }) as const;

describe('progressAfter', () => {
  it('raises the match index, and never lowers it', () => {
    const before = { nextIndex: 5, matchIndex: 3 };
    expect(progressAfter(log, before, { success: true, matchIndex: 7 })).toEqual({
      nextIndex: 8,
      matchIndex: 7,
    });
    expect(progressAfter(log, before, { success: true, matchIndex: 2 })).toEqual(before);
  });

  it('goes back to the end of a log that is too short', () => {
    const before = { nextIndex: 10, matchIndex: 0 };
    expect(progressAfter(log, before, rejection(null, 6))).toEqual({ nextIndex: 6, matchIndex: 0 });
  });

  it('goes back to the index after its own last entry of the follower’s term, if it has any', () => {
    const before = { nextIndex: 10, matchIndex: 0 };
    expect(progressAfter(log, before, rejection(4, 3)).nextIndex).toBe(5);
  });

  it('goes back before the whole term if it has no entry from it', () => {
    const before = { nextIndex: 10, matchIndex: 0 };
    expect(progressAfter(log, before, rejection(2, 4)).nextIndex).toBe(4);
  });

  it('changes nothing after a late rejection: it neither goes back before stored entries nor forward', () => {
    expect(progressAfter(log, { nextIndex: 8, matchIndex: 6 }, rejection(null, 3)).nextIndex).toBe(7);
    expect(progressAfter(log, { nextIndex: 4, matchIndex: 0 }, rejection(null, 6)).nextIndex).toBe(4);
  });

  it('finds the point at which two logs diverge with one round for each term, not for each entry (§5.3)', () => {
    const follower = logWithTerms(1, 1, 2, 2, 2, 3, 3, 3, 3, 3);
    let progress = { nextIndex: 10, matchIndex: 0 };
    let rounds = 0;
    for (; ; rounds++) {
      const prev = progress.nextIndex - 1;
      const term = follower.entries[prev - 1]?.term ?? 0;
      if (prev === 0 || term === log.entries[prev - 1]!.term) break;
      const first = follower.entries.findIndex((entry) => entry.term === term) + 1;
      progress = progressAfter(log, progress, rejection(term, first));
    }
    expect(progress.nextIndex).toBe(3);
    expect(rounds).toBe(2);
  });
});
