import { it } from 'vitest';
import { transitiveExerciseDependencies } from '../../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { cachedTest } from '../cached.ts';
import { checkSeed, describeFailure } from './fault-injection.ts';
import { seedRanges } from '../seed-ranges.ts';

const exercise = 'capstone/fault-injection';
const sources = [exercise, ...transitiveExerciseDependencies(exercise, repoRoot)].map(
  (each) => `test/exercises/${each}/solution.ts`,
);

/** `npm run maintain -- fuzz --bank` runs more, if there is time. */
it.each(seedRanges(150))(
  'the bank of the reference solutions satisfies every property under random faults, with seeds %i to %i',
  { tags: 'sampled' },
  (first, last) =>
    cachedTest('seeds', sources, () => {
      for (let seed = first; seed <= last; seed++)
        if (checkSeed(seed).kind !== 'ok') throw new Error(describeFailure(seed));
    }),
);
