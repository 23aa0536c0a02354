import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { sampleTests } from './cached.ts';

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
  rmSync(`${repoRoot}/${folder}`, { recursive: true });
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

describe('in a real run of Vitest,', () => {
  sampleTests();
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

it('samples only on request, and five samples cover every item once', async () => {
  const { sampleOf } = await import('./cached.ts');
  const sample = (setting: string | undefined, items = [1, 2, 3, 4, 5, 6, 7]) => {
    vi.stubEnv('LOCKSTEP_SAMPLE', setting);
    return sampleOf(items);
  };
  expect(sample(undefined)).toHaveLength(7);
  expect(['5', '6', '7', '8', '9'].map((setting) => sample(setting))).toEqual([
    [1, 6],
    [2, 7],
    [3],
    [4],
    [5],
  ]);
  expect(sample('4', [1, 2])).toEqual([1]);
  expect(() => sample('fifth')).toThrow('LOCKSTEP_SAMPLE must be an integer');
});

describe('of a hundred seeds,', () => {
  const seedsTried = async (seedsOption?: string) => {
    vi.resetModules();
    vi.stubEnv('LOCKSTEP_SEEDS', seedsOption);
    const { cachedSeedTest } = await import('./cached.ts');
    const seeds: number[] = [];
    await cachedSeedTest('seeds of a test', [`${folder}/gate.ts`], 100, (seed) => seeds.push(seed));
    return seeds;
  };

  it('the same sources try the same tenth, and different sources eventually cover all seeds', async () => {
    vi.stubEnv('LOCKSTEP_FRESH', '1');
    const first = await seedsTried();
    expect(first).toHaveLength(10);
    expect(await seedsTried()).toEqual(first);
    const all = new Set(first);
    for (let version = 0; version < 500 && all.size < 100; version++) {
      writeFileSync(`${repoRoot}/${folder}/sum.ts`, `export const sum = ${version};\n`);
      for (const seed of await seedsTried()) all.add(seed);
    }
    expect([...all].sort((a, b) => a - b)).toEqual(Array.from({ length: 100 }, (_, index) => index + 1));
  });

  it('a run can ask for all, or for a single one', async () => {
    expect(await seedsTried('all')).toHaveLength(100);
    expect(await seedsTried('17')).toEqual([17]);
    await expect(seedsTried('al')).rejects.toThrow('LOCKSTEP_SEEDS must be “all” or a seed');
  });
});
