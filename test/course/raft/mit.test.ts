import { describe, expect, it } from 'vitest';
import { cachedTest } from '../cached.ts';
import { allCases, checkWithAllSeeds, mitTestCoverage, seedsPerCase } from './mit.ts';

describe(`the course’s own server, under ${seedsPerCase} seeds,`, () => {
  it.each(allCases)('$title', { tags: 'sampled' }, (testCase) =>
    cachedTest(`raft-${testCase.title}`, ['test/course/raft/mit.test.ts'], () =>
      expect(() => checkWithAllSeeds(testCase)).not.toThrow(),
    ),
  );
});

describe('a test case exists', () => {
  it.each(Object.entries(mitTestCoverage))('for %s', (_, titles) => {
    expect(allCases.map(({ title }) => title)).toEqual(expect.arrayContaining([...titles]));
  });
});
