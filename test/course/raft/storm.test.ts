import { it } from 'vitest';
import { cachedSeedTest } from '../cached.ts';
import { runStorm, describeStormFailure } from './storms.ts';

/** `npm run maintain -- fuzz` runs more seeds. */
it('Raft keeps its invariants after every event of a storm, and recovers', () =>
  cachedSeedTest('raft-storms', ['test/course/raft/storm.test.ts'], 4_000, (seed) => {
    if (runStorm(seed).kind !== 'kept') throw new Error(describeStormFailure(seed));
  }));
