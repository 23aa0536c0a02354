import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ddmin as ddminInSteps } from './ddmin.ts';
import { runToCompletion } from '../../lib/data/generator-task.ts';

const hundred = Array.from({ length: 100 }, (_, index) => index);
const ddmin = (items: readonly number[], fails: (items: readonly number[]) => boolean) =>
  runToCompletion(
    ddminInSteps(items, function* (part) {
      yield;
      return fails(part);
    }),
  );
const holds = (items: readonly number[], needed: readonly number[]) =>
  needed.every((each) => items.includes(each));

describe('ddmin', () => {
  it('keeps only the necessary items, in their order', () => {
    fc.assert(
      fc.property(fc.subarray(hundred, { maxLength: 8 }), (needed) => {
        expect(ddmin(hundred, (items) => holds(items, needed))).toEqual(needed);
      }),
    );
  });

  it('keeps one of two items if either is enough', () => {
    expect(ddmin(hundred, (items) => items.includes(3) || items.includes(77))).toHaveLength(1);
  });

  it('keeps nothing if no item is necessary, and everything if all are', () => {
    expect(ddmin(hundred, () => true)).toEqual([]);
    expect(ddmin([1, 2, 3], (items) => items.length === 3)).toEqual([1, 2, 3]);
    expect(ddmin([], () => true)).toEqual([]);
  });

  it('finds one item among many in a few runs', () => {
    let runs = 0;
    const haystack = Array.from({ length: 1024 }, (_, index) => index);
    ddmin(haystack, (items) => (runs++, items.includes(700)));
    expect(runs).toBeLessThan(40);
  });
});
