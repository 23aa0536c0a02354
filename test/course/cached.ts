import { createHash } from 'node:crypto';
import { relative } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { openBuildCache } from '../../src/grading/cli/build-cache.ts';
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
  const id = createHash('sha256').update([testFile, currentTestName, name].join('\0')).digest('hex');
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
