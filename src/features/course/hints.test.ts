import { expect, it } from 'vitest';
import { hintsShown, nextHint } from './hints.ts';

const hints = { a: 'A.', b: 'B.', c: 'C.' };

it('gives a hint for the first test that has not passed', () => {
  expect(
    nextHint(
      hints,
      [
        { name: 'a', state: 'passed' },
        { name: 'b', state: 'failed' },
      ],
      [],
    ),
  ).toBe('b');
});

it('continues with the next test when asked again', () => {
  expect(nextHint(hints, [{ name: 'a', state: 'passed' }], ['b'])).toBe('c');
});

it('gives a hint for the first test before the first check', () => {
  expect(nextHint(hints, [], [])).toBe('a');
});

it('gives none when every hint is shown or every test has passed', () => {
  expect(nextHint(hints, [], ['a', 'b', 'c'])).toBeUndefined();
});

it('gives all hints for a test, one after another, before those for the next', () => {
  const staged = { a: ['A.', 'More about A.'], b: 'B.' };
  expect(nextHint(staged, [], ['a'])).toBe('a');
  expect(hintsShown(staged, 'a', ['a'])).toEqual(['A.']);
  expect(nextHint(staged, [], ['a', 'a'])).toBe('b');
  expect(hintsShown(staged, 'a', ['a', 'a', 'b'])).toEqual(['A.', 'More about A.']);
});
