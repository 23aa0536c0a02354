import { describe, expect, it } from 'vitest';
import { sameState } from './deep-equal.ts';

describe('sameState', () => {
  it.each([
    [1, 1, true],
    [1, 2, false],
    [Number.NaN, Number.NaN, true],
    [null, {}, false],
    [[], {}, false],
    [[1, 2], [2, 1], false],
    [{ a: 1, b: [2] }, { b: [2], a: 1 }, true],
    [{ a: undefined }, { b: undefined }, false],
    [{ a: 1 }, { a: 1, b: 2 }, false],
    [{ a: { b: 1 } }, { a: { b: 2 } }, false],
  ])('%j and %j: %s', (one, other, same) => {
    expect(sameState(one, other)).toBe(same);
  });
});
