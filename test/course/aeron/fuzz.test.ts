import { expect, it } from 'vitest';
import { cachedTest } from '../cached.ts';
import { runFuzzCase } from './fuzz.ts';
import { seedRanges } from '../seed-ranges.ts';

it.each(seedRanges(120))(
  'a cluster keeps its invariants after every event, and recovers, with seeds %i to %i',
  { tags: 'sampled' },
  (first, last) =>
    cachedTest('seeds', [], () => {
      for (let seed = first; seed <= last; seed++)
        expect(runFuzzCase(seed), `The fuzz case of seed ${seed}`).toEqual({ kind: 'ok' });
    }),
);
