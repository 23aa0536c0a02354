import { expect, it } from 'vitest';
import { cachedSeedTest } from '../cached.ts';
import { runStorm } from './storms.ts';

it('a cluster keeps its invariants after every event of a storm, and recovers', () =>
  cachedSeedTest('aeron-storms', ['test/course/aeron/storm.test.ts'], 120, (seed) =>
    expect(
      runStorm(seed),
      `The storm of seed ${seed}. To repeat it: LOCKSTEP_SEEDS=${seed} npm run maintain -- test test/course/aeron/storm`,
    ).toEqual({ kind: 'kept' }),
  ));
