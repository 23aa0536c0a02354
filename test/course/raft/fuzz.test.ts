import { it } from 'vitest';
import { cachedSeedTest } from '../cached.ts';
import { runFuzzCase, describeFuzzFailure } from './fuzz.ts';

/** `npm run maintain -- fuzz` runs more seeds. */
it('Raft keeps its invariants after every event of a fuzz case, and recovers', () =>
  cachedSeedTest('raft-fuzz', ['test/course/raft/fuzz.test.ts'], 4_000, (seed) => {
    if (runFuzzCase(seed).kind !== 'kept') throw new Error(describeFuzzFailure(seed));
  }));
