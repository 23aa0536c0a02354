import { expect, it } from 'vitest';
import { isSameData } from './deep-values.ts';

it('treats an undefined field as equal only to a missing one', () => {
  const none = [{}, { a: undefined }];
  for (const one of none) for (const other of none) expect(isSameData(one, other)).toBe(true);
  for (const one of none)
    expect([isSameData(one, { a: 1 }), isSameData({ a: 1 }, one)]).toEqual([false, false]);
});

it('compares a class instance by its fields', () => {
  class Clock {
    constructor(readonly time: number) {}
  }
  const [three, four] = [new Clock(3), new Clock(4)];
  expect([isSameData(three, { time: 3 }), isSameData({ time: 3 }, four)]).toEqual([true, false]);
  expect([isSameData(new Map(), {}), isSameData({}, new Date()), isSameData([], {})]).toEqual([
    false,
    false,
    false,
  ]);
});
