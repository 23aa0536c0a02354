import { buildCache } from '../../src/grading/cli/build-cache.ts';
import { hashRuns } from './hash-runs.ts';
import { loadSystem, type ScenarioFile } from './scenarios.ts';

/** In addition to its own. */
export const seedsOfEach = 10;

/** The hashes of a scenario’s runs in Node. They are computed once, and Chromium is compared with them. */
export async function hashesInNode(file: ScenarioFile): Promise<readonly string[]> {
  const cache = buildCache(`hashes-${file.path.replace(/\W+/g, '-')}`, [
    file.path,
    file.module,
    'test/course/hash-cache.ts',
  ]);
  const stored = 'LOCKSTEP_FRESH' in process.env ? undefined : cache.read();
  return JSON.parse(
    stored ?? cache.write(JSON.stringify(hashRuns(await loadSystem(file), file.text, seedsOfEach))),
  ) as string[];
}
