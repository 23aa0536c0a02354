import { describe, expect, it } from 'vitest';
import { hashesInNode, seedsOfEach } from './hash-cache.ts';
import { hashRuns } from './hash-runs.ts';
import { loadSystem, readScenarios } from './scenarios.ts';

/** test/e2e/determinism.spec.ts compares Chromium with the same hashes, for all seeds. */
const files = readScenarios();
const seedsAgain = 2;

describe.each(files)('$path', (file) => {
  it(`gives the same events in two runs, under its own seed and ${seedsAgain} others`, async () => {
    const again = hashRuns(await loadSystem(file), file.text, seedsAgain);
    expect(again).toEqual((await hashesInNode(file)).slice(0, again.length));
  });
});

describe('the seeds of a scenario with random events', () => {
  it('give different runs', async () => {
    const hashes = await hashesInNode(files.find(({ path }) => path.endsWith('demo/lossy.scenario'))!);
    expect(new Set(hashes).size).toBeGreaterThanOrEqual(seedsOfEach);
  });
});
