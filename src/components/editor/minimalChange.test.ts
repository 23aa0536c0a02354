import fc from 'fast-check';
import { expect, it } from 'vitest';
import { editEndsInWord, threeWayMerge, minimalChange } from './minimalChange.ts';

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

it.each([
  ['f(bal);', 'f(bala);', true],
  ['f(bala);', 'f(bal);', true],
  ['f(account);', 'f(account.);', true],
  ["f('not');", "f('not-');", true],
  ['caf', 'café', true],
  ['return', 'return ', true],
  ['a = 1\nb', 'a = 1;\nb', false],
  ['a = 1', 'a = 1\n  ', false],
  ['a > b', 'a >= b', false],
  ['f(!a)', 'f(a)', false],
  ['a', '', false],
])('the edit from %j to %j ends in a word: %s', (before, after, expected) => {
  expect(editEndsInWord(before, after)).toBe(expected);
});
