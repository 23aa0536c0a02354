import { describe, expect, it } from 'vitest';
import { questionOf } from './question.ts';
import { questionKinds } from './questions.ts';

const seeds = Array.from({ length: 200 }, (_, seed) => seed);

describe.each(questionKinds)('$id', (kind) => {
  const questions = seeds.map((seed) => questionOf(kind, seed));

  it('has one right answer among two to four', () => {
    for (const { answers, right } of questions) {
      expect(answers.filter((answer) => answer === right)).toHaveLength(1);
      expect(new Set(answers).size).toBe(answers.length);
      expect(answers.length).toBeGreaterThanOrEqual(2);
      expect(answers.length).toBeLessThanOrEqual(4);
    }
  });

  it('has other numbers with another seed, and the same ones with the same', () => {
    expect(questions).toEqual(seeds.map((seed) => questionOf(kind, seed)));
    expect(new Set(questions.map(({ facts }) => JSON.stringify(facts))).size).toBeGreaterThanOrEqual(10);
  });

  it('is not answered by a place in the list, nor by the answer of last time', () => {
    const most = (keys: readonly (string | number)[]) =>
      Math.max(...[...new Set(keys)].map((key) => keys.filter((each) => each === key).length)) / keys.length;
    expect(most(questions.map(({ answers, right }) => answers.indexOf(right)))).toBeLessThanOrEqual(0.75);
    expect(most(questions.map(({ right }) => right))).toBeLessThanOrEqual(0.75);
  });
});
