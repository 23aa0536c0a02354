import { describe, expect, it } from 'vitest';
import { hashesInNode, seedsPerScenario } from './hash-cache.ts';
import { hashRuns } from './hash-runs.ts';
import { loadSystem, readScenario, scenarioPaths } from './scenarios.ts';
import { describeContent } from './describe-content.ts';

/** test/e2e/determinism.spec.ts checks that Chromium computes the same hashes, for all seeds. */
const repeatedSeeds = 2;

describeContent(scenarioPaths(), (path) => {
  const file = readScenario(path);

  it(`gives the same events in two runs, under its own seed and ${repeatedSeeds} others`, async () => {
    const rerun = hashRuns(await loadSystem(file), file.text, repeatedSeeds);
    expect(rerun).toEqual((await hashesInNode(file)).slice(0, rerun.length));
  });
});

describe('the seeds of a scenario with random events', () => {
  it('give different runs', async () => {
    const hashes = await hashesInNode(readScenario('src/sim/fixtures/lossy.scenario'));
    expect(new Set(hashes).size).toBeGreaterThanOrEqual(seedsPerScenario);
  });
});
