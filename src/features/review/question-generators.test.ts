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

/** Many questions of one kind, each with its facts by subject. */
function sample(name: string) {
  const generator = questionGenerators.find(({ id }) => id.endsWith(`#?${name}`))!;
  return Array.from({ length: 2_000 }, (_, seed) => {
    const question = generateQuestion(generator, seed);
    return { ...question, about: Object.fromEntries(question.facts), seed: `seed ${seed}` };
  });
}

const numbersIn = (text: string) => (text.match(/\b\d+/g) ?? []).map(Number);

describe('a question shows only states that can occur', () => {
  it('a committed entry is on a majority', () => {
    for (const { about, seed } of sample('committed').filter(({ about }) => about.committed === 'entry 1'))
      expect(about.followers, seed).toMatch(/has entr.*has entr/);
  });

  it('a candidate has no entry from the term of its election', () => {
    for (const { about, seed } of sample('vote')) {
      const [term, ...log] = numbersIn(about.n1!);
      expect(log.at(-1), seed).toBeLessThan(term!);
    }
  });

  it('a server hasn’t voted for a candidate whose log is behind its own', () => {
    const voted = sample('vote').filter(({ about }) => about['n3’s vote']!.includes('n1'));
    expect(voted).not.toEqual([]);
    for (const { about, seed } of voted) {
      const [own, theirs] = [numbersIn(about.n3!), numbersIn(about.n1!)];
      expect(theirs.at(-1)! - own.at(-1)! || theirs.length - own.length, seed).toBeGreaterThanOrEqual(0);
    }
  });

  it('two logs satisfy Log Matching', () => {
    for (const { about, seed } of sample('next')) {
      const [leader, follower] = [numbersIn(about.leader!), numbersIn(about.follower!)];
      const matching = leader.findLastIndex((term, at) => term === follower[at]) + 1;
      expect(follower.slice(0, matching), seed).toEqual(leader.slice(0, matching));
    }
  });
});

it('accepts that a vote without a majority suspects nobody', () => {
  const undecided = sample('suspect').filter(({ facts }) =>
    facts.every(([, report]) => facts.filter(([, other]) => other === report).length < 3),
  );
  expect(undecided).not.toEqual([]);
  for (const { right, answers, seed } of undecided) {
    expect(right, seed).toMatch(/^None/);
    for (const wrong of answers.filter((answer) => answer !== right))
      expect(wrong, seed).toMatch(/^\d|a state has a majority/);
  }
});

it('the size of a majority can’t be read as the number of servers with an entry', () => {
  for (const { explanation, seed } of sample('committed'))
    expect(explanation, seed).toContain('at least three');
});
