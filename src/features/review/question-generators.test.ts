import { describe, expect, it } from 'vitest';
import { generateQuestion } from './generate-question.ts';
import { questionGenerators } from './question-generators.ts';

const seeds = Array.from({ length: 200 }, (_, seed) => seed);

describe.each(questionGenerators)('$id', (kind) => {
  const questions = seeds.map((seed) => generateQuestion(kind, seed));

  it('has one right answer among two to four', () => {
    for (const { answers, right } of questions) {
      expect(answers.filter((answer) => answer === right)).toHaveLength(1);
      expect(new Set(answers).size).toBe(answers.length);
      expect(answers.length).toBeGreaterThanOrEqual(2);
      expect(answers.length).toBeLessThanOrEqual(4);
    }
  });

  it('has other numbers with another seed, and the same ones with the same', () => {
    expect(questions).toEqual(seeds.map((seed) => generateQuestion(kind, seed)));
    expect(new Set(questions.map(({ facts }) => JSON.stringify(facts))).size).toBeGreaterThanOrEqual(10);
  });

  it('cannot be guessed from the position in the list or from an earlier answer', () => {
    const maxShare = (keys: readonly (string | number)[]) =>
      Math.max(...[...new Set(keys)].map((key) => keys.filter((each) => each === key).length)) / keys.length;
    expect(maxShare(questions.map(({ answers, right }) => answers.indexOf(right)))).toBeLessThanOrEqual(0.75);
    expect(maxShare(questions.map(({ right }) => right))).toBeLessThanOrEqual(0.75);
  });
});
