import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { warmUpGrader } from '../src/grading/cli/grade.ts';
import { readCached, writeCached } from '../src/lib/node/cache-file.ts';
import { repoRoot, vitestRoot } from '../src/lib/node/repo-root.ts';
import { showStatusLine } from '../src/lib/node/terminal.ts';
import type { TestProgress } from './progress-reporter.ts';
import { tally } from './tally.ts';

/** Has `started`, `failed` or `passed 12 tests`. Git ignores it, so a fresh clone has none. */
const record = `${repoRoot}/.lockstep/installation-check`;

/**
 * Says that the course's own tests will run, or what their result was if they've already passed or been skipped
 * in this clone. A check that failed runs again.
 *
 * @param repeat whether to run them in any case
 * @returns whether to run them
 */
export function announceInstallationCheck(print: (line: string) => void, repeat?: boolean): boolean {
  const before = repeat ? undefined : readCached(record);
  const shouldRun = before === undefined || before === 'failed';
  print(
    shouldRun
      ? 'No exercise is started, so there’s nothing to grade. This run checks the installation with the course’s own tests instead, which takes a minute or two. To skip them, press Ctrl+C.'
      : `No exercise is started. The last check of the installation ${before === 'started' ? 'didn’t finish' : before}. To repeat it: npm test -- --fresh`,
  );
  return shouldRun;
}

/** Runs the course's own unit tests, and returns whether they pass. */
export async function checkInstallation(print: (line: string) => void): Promise<boolean> {
  print('\nRunning the course’s own tests.');
  writeCached(record, 'started');
  const [{ progress, error }] = await Promise.all([runVitest(progressPrinter(print)), warmUpGrader()]);
  const { passed, failed, skipped, firstFailure = error } = progress;
  showStatusLine('');
  tally(passed, failed || Number(firstFailure !== undefined));
  writeCached(record, firstFailure === undefined ? `passed ${passed} tests` : 'failed');
  if (firstFailure === undefined)
    print(`The course’s own ${passed} tests pass${skipped > 0 ? ` (${skipped} skipped)` : ''}.`);
  else {
    print('The course’s own tests failed. The cause is the installation or the course, not your code.');
    print(`  ${firstFailure.split('\n').slice(0, 4).join('\n  ')}`);
    print('Run npm ci, and then npm test -- --fresh. For details: npm run test:unit -- --project code');
  }
  return firstFailure === undefined;
}

/** In a terminal, redraws one line. In a log, prints a line after each fifth of the files. */
function progressPrinter(print: (line: string) => void): (progress: TestProgress) => void {
  return ({ done, total }) => {
    const count = `${done} of ${total} test files`;
    const filled = Math.floor((done / total) * 20);
    if (process.stderr.isTTY) showStatusLine(`[${'#'.repeat(filled).padEnd(20, '-')}] ${count}`);
    else if (Math.floor((done / total) * 5) > Math.floor(((done - 1) / total) * 5)) print(`  ${count}`);
  };
}

/** @returns the last progress report, and an `error` if Vitest failed, even outside of any test */
async function runVitest(onProgress: (progress: TestProgress) => void) {
  const vitest = spawn(
    process.execPath,
    [
      `${vitestRoot}/node_modules/vitest/vitest.mjs`,
      ...['run', '--config', 'vitest.course.config.ts', '--project', 'code'],
      ...['--reporter', './scripts/progress-reporter.ts'],
    ],
    {
      cwd: vitestRoot,
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // These tests never wait, and a third worker would only load the same modules again.
      env: { VITEST_MAX_WORKERS: '2', ...process.env },
    },
  );
  let progress: TestProgress = { done: 0, total: 0, passed: 0, failed: 0, skipped: 0 };
  vitest.on('message', (message: TestProgress) => onProgress((progress = message)));
  let printed = '';
  vitest.stderr!.on('data', (text) => (printed += text));
  const [code] = await once(vitest, 'close');
  const error = code === 0 ? undefined : printed.trim() || 'Vitest reported an error outside of any test.';
  return { progress, error };
}
