import { describe, expect, it } from 'vitest';
import { majorityOf } from './majority.ts';

describe('majorityOf', () => {
  it('is the smallest number that is more than half', () => {
    expect([1, 2, 3, 4, 5, 6, 7].map(majorityOf)).toEqual([1, 2, 2, 3, 3, 4, 4]);
  });
});
