import { createHash } from 'node:crypto';
import { relative } from 'node:path';
import { beforeEach, expect, onTestFinished } from 'vitest';
import { openBuildCache } from '../../src/grading/cli/build-cache.ts';
import { hashSources } from '../../src/grading/cli/hash-sources.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

declare module '@vitest/runner' {
  interface TaskMeta {
    /** Whether the test was skipped because it had already passed with the same sources. */
    cached?: boolean;
  }
}

/** What every test depends on without importing it. */
const configuration = [
  'package.json',
  'tsconfig.json',
  'vitest.course.config.ts',
  'test/seeded-fast-check.ts',
  'test/course/default-settings.json',
];

/**
 * Runs the slow part of a test, unless it has already passed with the same sources. In that case the test is reported
 * as cached, not as passed. `LOCKSTEP_FRESH` in the environment turns the cache off.
 *
 * The calling test file and everything that it imports always count as sources.
 *
 * @param name unique within the test
 * @param sources what the test reads or loads without importing it, see `hashSources`
 */
export async function cachedTest(
  name: string,
  sources: readonly string[],
  check: () => unknown,
): Promise<void> {
  const { testPath, currentTestName } = expect.getState();
  if (!testPath || !currentTestName) throw new Error(`Call cachedTest('${name}') inside a test.`);
  const testFile = relative(repoRoot, testPath).replaceAll('\\', '/');
  // Two tests must never share an entry, even if their names differ only in punctuation.
  const id = createHash('sha256')
    .update(
      [testFile, currentTestName, name, process.env['LOCKSTEP_SEEDS'], process.env['LOCKSTEP_SAMPLE']].join(
        '\0',
      ),
    )
    .digest('hex');
  const cache = openBuildCache(`passed-${id.slice(0, 16)}`, [testFile, ...configuration, ...sources]);
  if (!('LOCKSTEP_FRESH' in process.env) && cache.read() !== undefined) {
    // Skip only at the end, so that the test's other assertions still run and can fail.
    onTestFinished(({ task, skip }) => {
      if (task.result?.state !== 'pass') return;
      task.meta.cached = true;
      skip('cached');
    });
    return;
  }
  let hasFinished = false;
  // Returning isn't enough: `expect.soft` fails a test without throwing, and so does a timeout.
  onTestFinished(({ task }) => {
    if (hasFinished && task.result?.state === 'pass') cache.write('');
  });
  await check();
  hasFinished = true;
}

/**
 * Runs a cached test on a tenth of the seeds from 1 to `count`. The tenth changes with the sources, so
 * successive commits cover all seeds. `LOCKSTEP_SEEDS=all` runs them all, as the nightly workflow does, and
 * `LOCKSTEP_SEEDS=17` runs only that one.
 *
 * @param check must throw an error that names the seed and the command that reproduces the failure
 */
export function cachedSeedTest(
  name: string,
  sources: readonly string[],
  count: number,
  check: (seed: number) => unknown,
): Promise<void> {
  const [first, size] = seedsToTry(sources, count);
  return cachedTest(`${name}-${first}-${size}`, sources, async () => {
    for (let seed = first; seed < first + size; seed++) await check(seed);
  });
}

/**
 * The items on which to run a slow check. That's all of them, unless `LOCKSTEP_SAMPLE` is set to an integer, which
 * selects every fifth item. `.ci/run` derives it from the commit, because CI has no cache and would otherwise check
 * everything every time. The result is empty only if `items` is.
 *
 * @throws Error if `LOCKSTEP_SAMPLE` is invalid
 */
export function sampleOf<T>(items: readonly T[]): readonly T[] {
  const sample = process.env['LOCKSTEP_SAMPLE'];
  if (!sample) return items;
  if (!/^\d+$/.test(sample))
    throw new Error(`LOCKSTEP_SAMPLE must be an integer, such as 3, not “${sample}”.`);
  const offset = Number(sample) % Math.min(5, items.length);
  return items.filter((_, index) => index % 5 === offset);
}

/** Applies `sampleOf` to the tests of the calling file or `describe` block, for tests that each start processes. */
export function sampleTests(): void {
  const chosen = sampleOf([0, 1, 2, 3, 4]);
  let index = 0;
  beforeEach(({ skip }) => skip(!chosen.includes(index++ % 5), 'not in this commit’s sample'));
}

/** The range of seeds for this run. @throws Error if `LOCKSTEP_SEEDS` is invalid */
function seedsToTry(sources: readonly string[], count: number): readonly [first: number, size: number] {
  const requested = process.env['LOCKSTEP_SEEDS'];
  if (requested === 'all') return [1, count];
  if (!requested)
    return [1 + (parseInt(hashSources(sources).slice(0, 8), 16) % 10) * (count / 10), count / 10];
  if (/^\d+$/.test(requested)) return [Number(requested), 1];
  throw new Error(`LOCKSTEP_SEEDS must be “all” or a seed, such as 17, not “${requested}”.`);
}
