import { spawn } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openBuildCache } from '../src/grading/cli/build-cache.ts';
import { warmUpGrader } from '../src/grading/cli/grade.ts';
import { repoRoot } from '../src/lib/node/repo-root.ts';
import { printLine, showStatusLine } from '../src/lib/node/terminal.ts';
import type { TestFileProgress } from './progress-reporter.ts';
import { tally } from './tally.ts';

export interface UnitTestResult {
  readonly passed: boolean;
  /** A one-line summary for learners, followed by the first failure if there is one. */
  readonly sentence: string;
}

/** The tests are in `src`, but some of them read lessons, exercises and configuration. */
const sources = [
  'src',
  'docs',
  'test/exercises',
  'test/seeded-fast-check.ts',
  'scripts/unit-tests.ts',
  'package.json',
  'tsconfig.json',
  'vitest.course.config.ts',
];

interface UnitTestOptions {
  /** Whether to ignore cached results. */
  readonly fresh?: boolean;
  /** Prints a progress message. */
  readonly print?: (line: string) => void;
}

/** Runs the course's own unit tests, unless they have already passed for exactly this code. */
export async function runUnitTests({ fresh, print = printLine }: UnitTestOptions): Promise<UnitTestResult> {
  const cache = openBuildCache('own-tests', sources);
  const before = fresh || 'LOCKSTEP_FRESH' in process.env ? undefined : cache.read();
  if (before !== undefined) {
    tally(0, 0, Number(before));
    return {
      passed: true,
      sentence: `The course’s own ${before} quick tests are cached: nothing has changed since they passed.`,
    };
  }
  print(
    'Running the course’s own tests. They don’t affect your results, and later runs skip them until the course changes.',
  );
  const [{ passed, cached = 0, failures, crashed }] = await Promise.all([
    runVitest(fresh, progressPrinter(print)),
    warmUpGrader(),
  ]);
  tally(passed, crashed === undefined ? failures.length : 1, cached);
  if (crashed !== undefined || failures.length > 0)
    return { passed: false, sentence: formatFailures(passed, failures, crashed) };
  cache.write(String(passed + cached));
  const more = cached > 0 ? ` (${cached} more cached)` : '';
  return { passed: true, sentence: `The course’s own ${passed} quick tests pass${more}.` };
}

/** In a terminal, redraws one line. In a log, prints a line after each fifth of the files. */
function progressPrinter(print: (line: string) => void): (progress: TestFileProgress) => void {
  return ({ done, total }) => {
    const count = `${done} of ${total} test files`;
    const filled = Math.floor((done / total) * 20);
    if (process.stderr.isTTY) showStatusLine(`[${'#'.repeat(filled).padEnd(20, '-')}] ${count}`);
    else if (Math.floor((done / total) * 5) > Math.floor(((done - 1) / total) * 5)) print(`  ${count}`);
  };
}

interface Report {
  readonly numPassedTests: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly meta: { readonly cached?: boolean };
      readonly failureMessages: readonly string[] | null;
    }[];
  }[];
}

interface VitestSummary {
  readonly passed: number;
  readonly cached?: number;
  readonly failures: readonly string[];
  /** What Vitest printed if it failed without naming a test. */
  readonly crashed?: string;
}

async function runVitest(
  fresh: boolean | undefined,
  onProgress: (progress: TestFileProgress) => void,
): Promise<VitestSummary> {
  const file = join(tmpdir(), `lockstep-own-tests-${process.pid}.json`);
  const vitest = spawn(
    process.execPath,
    [
      `${repoRoot}/node_modules/vitest/vitest.mjs`,
      'run',
      ...['--config', 'vitest.course.config.ts'],
      '--project',
      'code',
      '--reporter',
      'json',
      '--reporter',
      './scripts/progress-reporter.ts',
      '--outputFile',
      file,
    ],
    {
      cwd: repoRoot,
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      // These tests never wait, and a third worker would only load the same modules again.
      env: { VITEST_MAX_WORKERS: '2', ...process.env, ...(fresh && { LOCKSTEP_FRESH: '1' }) },
    },
  );
  vitest.on('message', onProgress);
  let printed = '';
  for (const output of [vitest.stdout, vitest.stderr]) output!.on('data', (text) => (printed += text));
  const code = await new Promise((resolve) => vitest.on('close', resolve));
  try {
    const { numPassedTests, testResults } = JSON.parse(readFileSync(file, 'utf8')) as Report;
    const failures = testResults.flatMap(({ name, message, assertionResults }) => {
      const failed = assertionResults.filter(({ status }) => status === 'failed');
      if (failed.length === 0 && message) return [`${name}: ${message}`];
      return failed.map(({ fullName, failureMessages }) => `${fullName}: ${failureMessages?.[0] ?? ''}`);
    });
    // An unhandled error fails the run, but no test in the report.
    if (code !== 0 && failures.length === 0)
      return { passed: numPassedTests, failures, crashed: 'Vitest reported an error outside of any test.' };
    const cached = testResults.flatMap(({ assertionResults }) =>
      assertionResults.filter(({ meta }) => meta.cached),
    );
    return { passed: numPassedTests, cached: cached.length, failures };
  } catch {
    return { passed: 0, failures: [], crashed: printed.trim() };
  } finally {
    rmSync(file, { force: true });
  }
}

function formatFailures(passed: number, failures: readonly string[], crashed: string | undefined): string {
  const found =
    crashed === undefined
      ? `${failures.length} of the course’s own ${passed + failures.length} quick tests ${failures.length === 1 ? 'fails' : 'fail'}`
      : 'The course’s own tests could not run';
  const first = (crashed ?? failures[0] ?? '').split('\n').slice(0, 4).join('\n  ');
  return `${found}: the course itself is broken, not your code. For details, run \`npm run check\`.\n  ${first}`;
}
