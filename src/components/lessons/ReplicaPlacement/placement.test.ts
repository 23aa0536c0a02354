import { describe, expect, it } from 'vitest';
import {
  sitesWhoseLossBreaksQuorum,
  survivesSiteFailure,
  describeSiteFailureOutcome,
  allPlacements,
} from './placement.ts';

describe('servers in two data centers', () => {
  it('depend on one of them, or on both if they are split evenly', () => {
    for (const placement of allPlacements(0))
      expect(sitesWhoseLossBreaksQuorum(placement)).toHaveLength(placement.A === placement.B ? 2 : 1);
  });

  it('survive the loss of any site if they are split evenly and a third site has one more', () => {
    for (const placement of allPlacements(1))
      expect(sitesWhoseLossBreaksQuorum(placement).length === 0).toBe(placement.A === placement.B);
  });

  it('stay available while a majority is left', () => {
    expect(survivesSiteFailure({ A: 3, B: 2, C: 0 }, 'B')).toBe(true);
    expect(describeSiteFailureOutcome({ A: 3, B: 2, C: 0 }, 'A')).toEqual({
      headline: 'A is down, and payments stop.',
      description: '2 of 5 servers are left, which is not a majority.',
      next: 'Use + and − to find a placement that survives the loss of any one site.',
    });
  });
});
