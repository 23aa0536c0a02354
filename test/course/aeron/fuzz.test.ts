import { expect, it } from 'vitest';
import { cachedSeedTest } from '../cached.ts';
import { runFuzzCase } from './fuzz.ts';

it('a cluster keeps its invariants after every event of a fuzz case, and recovers', () =>
  cachedSeedTest('aeron-fuzz', ['test/course/aeron/fuzz.test.ts'], 120, (seed) =>
    expect(
      runFuzzCase(seed),
      `The fuzz case of seed ${seed}. To repeat it: LOCKSTEP_SEEDS=${seed} npm run maintain -- test test/course/aeron/fuzz`,
    ).toEqual({ kind: 'kept' }),
  ));
