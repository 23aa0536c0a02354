import { describe, expect, it } from 'vitest';
import { countVote, grantPreVote, grantVote, hasWon, isUpToDate } from './election.ts';
import { logWithTerms, testServerWith } from './testing.ts';

const voteRequest = (term: number, lastLogIndex: number, lastLogTerm: number) => ({
  term,
  lastLogIndex,
  lastLogTerm,
});

describe('isUpToDate', () => {
  it('compares the terms of the last entries first, and then the lengths', () => {
    const log = logWithTerms(1, 2, 2);
    expect(isUpToDate(voteRequest(9, 1, 3), log)).toBe(true);
    expect(isUpToDate(voteRequest(9, 3, 2), log)).toBe(true);
    expect(isUpToDate(voteRequest(9, 2, 2), log)).toBe(false);
    expect(isUpToDate(voteRequest(9, 9, 1), log)).toBe(false);
  });

  it('ignores the commit index: the voter may have committed more than the candidate knows', () => {
    const voter = testServerWith({ log: logWithTerms(1, 1), commitIndex: 2, currentTerm: 2 });
    expect(grantVote(voter, 'n2', voteRequest(2, 2, 1))).toBe(true);
  });
});

describe('grantVote', () => {
  it('grants one vote in a term, and repeats it for the same candidate', () => {
    const voter = testServerWith({ currentTerm: 2, votedFor: 'n2' });
    expect(grantVote(voter, 'n2', voteRequest(2, 0, 0))).toBe(true);
    expect(grantVote(voter, 'n3', voteRequest(2, 0, 0))).toBe(false);
  });
});

describe('grantPreVote', () => {
  const voter = testServerWith({ log: logWithTerms(1), currentTerm: 3, votedFor: 'n3' });

  it('is for a term that the voter has not started, so its vote in the current term does not matter', () => {
    expect(grantPreVote(voter, voteRequest(4, 1, 1), false)).toBe(true);
    expect(grantPreVote(voter, voteRequest(3, 1, 1), false)).toBe(false);
  });

  it('requires a log that could win', () => {
    expect(grantPreVote(voter, voteRequest(4, 0, 0), false)).toBe(false);
  });

  it('rejects while there is a leader', () => {
    expect(grantPreVote(voter, voteRequest(9, 9, 8), true)).toBe(false);
  });
});

describe('hasWon', () => {
  it('requires more than half of the members', () => {
    expect(hasWon(['n1', 'n2'], ['n1', 'n2', 'n3'])).toBe(true);
    expect(hasWon(['n1', 'n2'], ['n1', 'n2', 'n3', 'n4'])).toBe(false);
  });

  it('counts each voter once, and ignores servers that are not members', () => {
    expect(countVote(['n1'], 'n1')).toEqual(['n1']);
    expect(hasWon(['n1', 'n9'], ['n1', 'n2', 'n3'])).toBe(false);
  });
});
