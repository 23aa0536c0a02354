import { describe, expect, it } from 'vitest';
import { cachedTest } from '../cached.ts';
import { allTrials, holdUnderSeeds, mitList, seedsOfEach } from './mit.ts';

describe(`the course’s own server, under ${seedsOfEach} seeds,`, () => {
  it.each(allTrials)('$title', (trial) =>
    cachedTest(`raft-${trial.title}`, ['test/course/raft/mit.test.ts'], () =>
      expect(() => holdUnderSeeds(trial)).not.toThrow(),
    ),
  );
});

describe('a trial is there', () => {
  it.each(Object.entries(mitList))('for %s', (_, titles) => {
    expect(allTrials.map(({ title }) => title)).toEqual(expect.arrayContaining([...titles]));
  });
});
