import { expect, it } from 'vitest';
import brokenByRun from '../../src/features/review/broken-by-run.json' with { type: 'json' };
import chosen from '../../src/features/review/chosen.json' with { type: 'json' };
import { readCardSolutions } from '../../src/features/review/read-cards.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { isBrokenByRun } from './broken-by-run.ts';
import { cachedTest } from './cached.ts';

it('a run shows how the code of these cards breaks its promise, and no other', () =>
  cachedTest(
    'broken-by-run',
    ['src/systems/harness', 'src/sim', 'src/features/review', 'test/exercises', 'test/course/own.ts'],
    async () => {
      const found: string[] = [];
      for (const answer of Object.entries(readCardSolutions(root, chosen)))
        if (await isBrokenByRun(answer)) found.push(answer[0]);
      expect(found, 'Run npm run maintain -- cards').toEqual(brokenByRun);
    },
  ));
