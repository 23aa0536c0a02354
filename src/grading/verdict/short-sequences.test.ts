import { afterEach, beforeEach, expect, it } from 'vitest';
import { shortSequences } from './short-sequences.ts';

const { providedContext } = Reflect.get(globalThis, '__vitest_worker__') as { providedContext: object };
let history: string[] = [];
beforeEach(() => void Reflect.set(providedContext, 'clearSteps', () => (history = [])));
afterEach(() => void Reflect.deleteProperty(providedContext, 'clearSteps'));

const words = (maxLength: number, maxPerLength: number) =>
  Array.from(shortSequences(['a', 'b'], { maxLength, maxPerLength }), (steps) => steps.join(''));

it('generates every sequence, shortest first', () => {
  expect(words(2, 4)).toEqual(['a', 'b', 'aa', 'ab', 'ba', 'bb']);
});

it('takes the same sample every time, if a length has too many sequences', () => {
  expect(words(3, 3).map(({ length }) => length)).toEqual([1, 1, 2, 2, 2, 3, 3, 3]);
  expect(new Set(words(12, 3).slice(-3)).size).toBe(3);
  expect(words(12, 3)).toEqual(words(12, 3));
});

it('starts each sequence with an empty history', () => {
  for (const steps of shortSequences(['a'], { maxLength: 3, maxPerLength: 1 })) {
    expect(history).toEqual([]);
    history.push(...steps);
  }
});
