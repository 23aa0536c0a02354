import { describe, expect, it } from 'vitest';
import { hashesInNode, seedsPerScenario } from './hash-cache.ts';
import { hashRuns } from './hash-runs.ts';
import { loadSystem, readScenarios } from './scenarios.ts';

/** test/e2e/determinism.spec.ts checks that Chromium computes the same hashes, for all seeds. */
const files = readScenarios();
const repeatedSeeds = 2;

describe.each(files)('$path', (file) => {
  it(`gives the same events in two runs, under its own seed and ${repeatedSeeds} others`, async () => {
    const rerun = hashRuns(await loadSystem(file), file.text, repeatedSeeds);
    expect(rerun).toEqual((await hashesInNode(file)).slice(0, rerun.length));
  });
});

describe('the seeds of a scenario with random events', () => {
  it('give different runs', async () => {
    const hashes = await hashesInNode(files.find(({ path }) => path.endsWith('fixtures/lossy.scenario'))!);
    expect(new Set(hashes).size).toBeGreaterThanOrEqual(seedsPerScenario);
  });
});
