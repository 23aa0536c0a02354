import { openBuildCache } from '../../src/grading/cli/build-cache.ts';
import { hashRuns } from './hash-runs.ts';
import { loadSystem, type ScenarioFile } from './scenarios.ts';

/** How many seeds each scenario runs with, in addition to its own. */
export const seedsPerScenario = 10;

/**
 * The trace hashes of a scenario's runs in Node. They're cached, and the browser tests compare Chromium's
 * hashes with them.
 */
export async function hashesInNode(file: ScenarioFile): Promise<readonly string[]> {
  const cache = openBuildCache(`hashes-${file.path.replace(/\W+/g, '-')}`, [
    file.path,
    file.module,
    'test/course/hash-cache.ts',
  ]);
  const stored = 'LOCKSTEP_FRESH' in process.env ? undefined : cache.read();
  return JSON.parse(
    stored ?? cache.write(JSON.stringify(hashRuns(await loadSystem(file), file.text, seedsPerScenario))),
  ) as string[];
}
