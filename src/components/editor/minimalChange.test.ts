import fc from 'fast-check';
import { expect, it } from 'vitest';
import { threeWayMerge, minimalChange } from './minimalChange.ts';

const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n') });

it('finds a change that turns any text into any other', () => {
  fc.assert(
    fc.property(text, text, (before, after) => {
      const { from, to, insert } = minimalChange(before, after);
      expect(before.slice(0, from) + insert + before.slice(to)).toBe(after);
    }),
  );
});

it('keeps a text as it is when only one side has changed', () => {
  fc.assert(
    fc.property(text, text, (base, changed) => {
      expect(threeWayMerge(base, changed, base)).toBe(changed);
      expect(threeWayMerge(base, base, changed)).toBe(changed);
      expect(threeWayMerge(base, changed, changed)).toBe(changed);
    }),
  );
});

it('never loses a typed word, whatever text replaced the old one', () => {
  fc.assert(
    fc.property(text, fc.nat(), text, (base, at, theirs) => {
      const offset = at % (base.length + 1);
      const typed = `${base.slice(0, offset)}word${base.slice(offset)}`;
      const merged = threeWayMerge(base, typed, theirs);
      expect(merged.split('word')).toHaveLength(2);
      expect(merged.replace('word', '')).toBe(theirs);
    }),
  );
});

it('puts a typed word where it was typed', () => {
  expect(threeWayMerge('one\ntwo\n', 'one\ntwo words\n', 'zero\none\ntwo\n')).toBe('zero\none\ntwo words\n');
  expect(threeWayMerge('one\ntwo\n', 'one more\ntwo\n', 'one\ntwo\nthree\n')).toBe('one more\ntwo\nthree\n');
});
