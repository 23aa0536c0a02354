import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changesBetween, applyJsonChangeInPlace } from './json-diff.ts';

const data = fc.dictionary(
  fc.constantFrom('a', 'b', 'c'),
  fc.jsonValue({ maxDepth: 3 }).map((value) => value as unknown),
);

describe('the changes between two values', () => {
  it('turn the first into the second, also after a JSON round trip', () => {
    fc.assert(
      fc.property(data, data, (before, after) => {
        const result = structuredClone(before);
        const changes = JSON.parse(JSON.stringify(changesBetween(before, after))) as ReturnType<
          typeof changesBetween
        >;
        for (const change of changes) applyJsonChangeInPlace(result, change);
        expect(result).toEqual(JSON.parse(JSON.stringify(after)));
      }),
    );
  });

  it('are none between equal values', () => {
    fc.assert(
      fc.property(data, (value) => {
        expect(changesBetween(value, structuredClone(value))).toEqual([]);
      }),
    );
  });

  it('are only the parts that differ', () => {
    expect(changesBetween({ a: [1, { b: 2, c: 3 }], d: 4 }, { a: [1, { b: 5 }, 6] })).toEqual([
      [['d']],
      [['a', 1, 'c']],
      [['a', 1, 'b'], 5],
      [['a', 2], 6],
    ]);
    expect(changesBetween([1, 2, 3], [1])).toEqual([[['length'], 1]]);
  });
});
