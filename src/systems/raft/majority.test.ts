import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { valuesOfMembers, quorumValue } from './majority.ts';
import { testServerWith } from './testing.ts';

describe('quorumValue', () => {
  it('is the highest value that more than half of the members have reached', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(12), { minLength: 1, maxLength: 7 }), (values) => {
        const reached = (at: number) => values.filter((value) => value >= at).length > values.length / 2;
        const result = quorumValue(values);
        expect(reached(result)).toBe(true);
        expect(reached(result + 1)).toBe(false);
      }),
    );
  });

  it('compares numbers as numbers: 9 is less than 10', () => {
    expect(quorumValue([100, 10, 9])).toBe(10);
  });
});

describe('valuesOfMembers', () => {
  it('counts the server itself only while it is a member', () => {
    expect(valuesOfMembers(testServerWith(), { n2: 4, n3: 5 }, 9)).toEqual([9, 4, 5]);
    expect(valuesOfMembers(testServerWith({ members: ['n2', 'n3'] }), { n2: 4, n3: 5 }, 9)).toEqual([4, 5]);
  });
});
