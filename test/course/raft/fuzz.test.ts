import { it } from 'vitest';
import { cachedTest } from '../cached.ts';
import { runFuzzCase, describeFuzzFailure } from './fuzz.ts';
import { seedRanges } from '../seed-ranges.ts';

/** `npm run maintain -- fuzz` runs more seeds. */
it.each(seedRanges(4_000))(
  'Raft keeps its invariants after every event, and recovers, with seeds %i to %i',
  { tags: 'sampled' },
  (first, last) =>
    cachedTest('seeds', [], () => {
      for (let seed = first; seed <= last; seed++)
        if (runFuzzCase(seed).kind !== 'ok') throw new Error(describeFuzzFailure(seed));
    }),
);
