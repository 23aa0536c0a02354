import { it } from 'vitest';
import { transitiveExerciseDependencies } from '../../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { cachedSeedTest } from '../cached.ts';
import { checkSeed, describeFailure } from './fault-injection.ts';

const exercise = 'capstone/fault-injection';
const sources = [exercise, ...transitiveExerciseDependencies(exercise, repoRoot)].map(
  (each) => `test/exercises/${each}/solution.ts`,
);

/** `npm run maintain -- fuzz --bank` runs more, if there is time. */
it('the bank of the reference solutions satisfies every property under random faults', () =>
  cachedSeedTest(
    'bank-fault-injection',
    [...sources, 'test/course/bank/fault-injection.test.ts'],
    150,
    (seed) => {
      if (checkSeed(seed).kind !== 'kept') throw new Error(describeFailure(seed));
    },
  ));
