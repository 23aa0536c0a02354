import { expect, it } from 'vitest';
import brokenByRun from '../../src/features/review/broken-by-run.json' with { type: 'json' };
import chosen from '../../src/features/review/chosen.json' with { type: 'json' };
import { readSimulatableBuggySolutions } from '../../src/features/review/read-cards.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { hasCounterexample } from './has-counterexample.ts';
import { cachedTest } from './cached.ts';

it('lists exactly the review cards whose buggy code has a counterexample', () =>
  cachedTest(
    'broken-by-run',
    [
      'src/systems/harness',
      'src/sim',
      'src/features/review',
      'test/exercises',
      'test/course/simulate-solution.ts',
    ],
    async () => {
      const found: string[] = [];
      for (const answer of Object.entries(readSimulatableBuggySolutions(repoRoot, chosen)))
        if (await hasCounterexample(answer)) found.push(answer[0]);
      expect(found, 'Run npm run maintain -- generate cards').toEqual(brokenByRun);
    },
  ));
