import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const folder = '.lockstep/cached-test';
let runs: number;

// Otherwise a cache hit would mark the tests in this file as skipped.
const onFinished = vi.hoisted((): ((context: object) => void)[] => []);
vi.mock('vitest', async (original) => ({
  ...(await original()),
  onTestFinished: (handler: (context: object) => void) => onFinished.push(handler),
}));

/** Simulates the next run of the tests, which reads all files again. */
async function runCachedTest(passes = true): Promise<void> {
  vi.resetModules();
  onFinished.length = 0;
  const { cachedTest } = await import('./cached.ts');
  await cachedTest('an example test', [`${folder}/gate.ts`], () => {
    runs++;
    if (!passes) throw new Error('The check failed.');
  });
  for (const handler of onFinished) handler({ task: { result: { state: 'pass' }, meta: {} }, skip() {} });
}

beforeEach(() => {
  vi.stubEnv('LOCKSTEP_FRESH', undefined);
  runs = 0;
  rmSync(`${repoRoot}/${folder}`, { recursive: true, force: true });
  mkdirSync(`${repoRoot}/${folder}`, { recursive: true });
  writeFileSync(`${repoRoot}/${folder}/gate.ts`, "import { sum } from './sum.ts';\n");
  writeFileSync(`${repoRoot}/${folder}/sum.ts`, `export const sum = ${Math.random()};\n`);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(`${repoRoot}/${folder}`, { recursive: true, force: true });
});

it('a cached test runs again only when a file that its sources import has changed', async () => {
  await runCachedTest();
  await runCachedTest();
  expect(runs).toBe(1);
  writeFileSync(`${repoRoot}/${folder}/sum.ts`, 'export const sum = 2;\n');
  await runCachedTest();
  expect(runs).toBe(2);
});

it('a cached test that failed runs again', async () => {
  await expect(runCachedTest(false)).rejects.toThrow('The check failed.');
  await runCachedTest();
  expect(runs).toBe(2);
});

it('every cached test runs when LOCKSTEP_FRESH is set', async () => {
  await runCachedTest();
  vi.stubEnv('LOCKSTEP_FRESH', '1');
  await runCachedTest();
  expect(runs).toBe(2);
});

describe('in a real run of Vitest,', { tags: 'sampled' }, () => {
  const write = (file: string, text: string) => writeFileSync(`${repoRoot}/${folder}/${file}`, text);
  const writeTests = (tests: string) =>
    write(
      'slow.test.ts',
      `import { expect, it } from 'vitest';\nimport { cachedTest } from '../../test/course/cached.ts';\nimport { sum } from './sum.ts';\n${tests}`,
    );
  const passing = "it('a', () => cachedTest('a', [], () => expect(sum).toBeLessThan(1)));";

  function run() {
    write('tally', '');
    write(
      'vitest.config.ts',
      "import { SummaryReporter } from '../../test/summary-reporter.ts';\nexport default { test: { reporters: [new SummaryReporter()] } };",
    );
    spawnSync(process.execPath, [`${repoRoot}/node_modules/vitest/vitest.mjs`, 'run'], {
      cwd: `${repoRoot}/${folder}`,
      env: { ...process.env, LOCKSTEP_TALLY: `${repoRoot}/${folder}/tally` },
    });
    const [passed, failed, cached] = readFileSync(`${repoRoot}/${folder}/tally`, 'utf8')
      .split(' ')
      .map(Number);
    return { passed, failed, cached };
  }

  it('a cache hit counts as cached, and a change to the test or its helper runs it again', () => {
    writeTests(passing);
    expect(run()).toEqual({ passed: 1, failed: 0, cached: 0 });
    expect(run()).toEqual({ passed: 0, failed: 0, cached: 1 });
    writeTests(passing.replace('toBeLessThan', 'toBeGreaterThan'));
    expect(run()).toEqual({ passed: 0, failed: 1, cached: 0 });
    writeTests(passing);
    write('sum.ts', 'export const sum = 2;');
    expect(run()).toEqual({ passed: 0, failed: 1, cached: 0 });
  });

  it('a test that failed without throwing runs again', () => {
    writeTests(`
      it('soft', () => cachedTest('a', [], () => expect.soft(sum).toBe(2)));
      it('late', () => cachedTest('a', [], () => new Promise((resolve) => setTimeout(resolve, 300))), 1);
      it('outlasts it', () => new Promise((resolve) => setTimeout(resolve, 600)), 60_000);`);
    expect(run()).toEqual({ passed: 1, failed: 2, cached: 0 });
    expect(run()).toEqual({ passed: 1, failed: 2, cached: 0 });
  });

  it('a cache hit hides neither a later assertion nor another test that uses the same name', () => {
    writeTests(`
      it('a', async () => { await cachedTest('same', [], () => {}); expect(sum).toBe(2); });
      it('b', () => cachedTest('same', [], () => expect(sum).toBe(2)));`);
    expect(run()).toEqual({ passed: 0, failed: 2, cached: 0 });
    expect(run()).toEqual({ passed: 0, failed: 2, cached: 0 });
  });
});
