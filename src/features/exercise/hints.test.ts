import { expect, it } from 'vitest';
import { correctClusterTest } from '../../grading/verdict/test-meta.ts';
import { revealedHintsForTest, testNameForNextHint } from './hints.ts';

const hints = { a: 'A.', b: 'B.', c: 'C.' };

it('gives a hint for the first test that has not passed', () => {
  expect(
    testNameForNextHint(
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
  expect(testNameForNextHint(hints, [{ name: 'a', state: 'passed' }], ['b'])).toBe('c');
});

it('gives a hint for the first test before the first check', () => {
  expect(testNameForNextHint(hints, [], [])).toBe('a');
});

it('gives none when every hint is shown or every test has passed', () => {
  expect(testNameForNextHint(hints, [], ['a', 'b', 'c'])).toBeUndefined();
});

it('gives all hints for a test, one after another, before those for the next', () => {
  const staged = { a: ['A.', 'More about A.'], b: 'B.' };
  expect(testNameForNextHint(staged, [], ['a'])).toBe('a');
  expect(revealedHintsForTest(staged, 'a', ['a'])).toEqual(['A.']);
  expect(testNameForNextHint(staged, [], ['a', 'a'])).toBe('b');
  expect(revealedHintsForTest(staged, 'a', ['a', 'a', 'b'])).toEqual(['A.', 'More about A.']);
});

it('offers the hint about a hunt’s correct cluster only if that test fails', () => {
  const { name } = correctClusterTest;
  const hunt = { buggy: 'Crash a server.', [name]: 'Use fewer clients.' };
  expect(testNameForNextHint(hunt, [], ['buggy'])).toBeUndefined();
  expect(testNameForNextHint(hunt, [{ name, state: 'todo' }], ['buggy'])).toBeUndefined();
  expect(testNameForNextHint(hunt, [{ name, state: 'failed' }], ['buggy'])).toBe(name);
  expect(testNameForNextHint(hunt, [], [], name)).toBe(name);
});
