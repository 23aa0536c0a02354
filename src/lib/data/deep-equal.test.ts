import { describe, expect, it } from 'vitest';
import { deepEqual } from './deep-equal.ts';

describe('deepEqual', () => {
  it.each([
    [1, 1, true],
    [1, 2, false],
    [Number.NaN, Number.NaN, true],
    [null, {}, false],
    [[], {}, false],
    [[1, 2], [2, 1], false],
    [{ a: 1, b: [2] }, { b: [2], a: 1 }, true],
    [{ a: undefined }, {}, true],
    [{ a: 1 }, { a: 1, b: 2 }, false],
    [{ a: { b: 1 } }, { a: { b: 2 } }, false],
  ])('%j and %j: %s', (one, other, same) => {
    expect(deepEqual(one, other)).toBe(same);
  });
});

it('treats an undefined field as equal only to a missing one', () => {
  const none = [{}, { a: undefined }];
  for (const one of none) for (const other of none) expect(deepEqual(one, other)).toBe(true);
  for (const one of none)
    expect([deepEqual(one, { a: 1 }), deepEqual({ a: 1 }, one)]).toEqual([false, false]);
});

it('compares a class instance by its fields', () => {
  class Clock {
    constructor(readonly time: number) {}
  }
  const [three, four] = [new Clock(3), new Clock(4)];
  expect([deepEqual(three, { time: 3 }), deepEqual({ time: 3 }, four)]).toEqual([true, false]);
  expect([deepEqual(new Map(), {}), deepEqual({}, new Date()), deepEqual([], {})]).toEqual([
    false,
    false,
    false,
  ]);
});

it.each<[unknown[], unknown[], boolean]>([
  [[{ a: 1 }], [{ a: 2 }], false],
  [[{ a: 1 }, { a: 2 }, 3], [3, { a: 2 }, { a: 1 }], true],
  [[{}, {}], [{}, { a: 1 }], false],
  [[1], ['1'], false],
  [[1, '1'], ['1', 1], true],
  [[1], [1, 2], false],
])('compares %j and %j as the items of a Set, and as the keys of a Map: %s', (one, other, same) => {
  const mapOf = (keys: unknown[], value?: number) => new Map(keys.map((key) => [key, value]));
  expect(deepEqual(new Set(one), new Set(other))).toBe(same);
  expect(deepEqual(mapOf(one), mapOf(other))).toBe(same);
  expect(deepEqual(mapOf(one, 1), mapOf(other, 2))).toBe(false);
});

it('compares DataViews by the bytes in their range', () => {
  const { buffer } = Uint8Array.of(1, 2, 1, 2);
  const view = (offset: number, length: number) => new DataView(buffer, offset, length);
  expect(deepEqual(view(0, 2), view(2, 2))).toBe(true);
  expect(deepEqual(view(0, 2), view(1, 2))).toBe(false);
  expect(deepEqual(view(0, 2), view(0, 3))).toBe(false);
});
