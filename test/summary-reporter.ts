import { parseCLI, type Reporter, type TestCase, type TestModule, type Vitest } from 'vitest/node';
import { tally } from '../scripts/tally.ts';

/**
 * Prints a summary at the end of a run: the slowest files, flaky tests with their first errors, and failures.
 * People read a log from the end, and a retry must not hide a bug.
 *
 * It also fails a run with a filter that selects nothing, which Vitest would report as a success.
 */
export class SummaryReporter implements Reporter {
  readonly #failed: string[] = [];
  readonly #triedAgain: string[] = [];
  #vitest!: Vitest;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestCaseResult(test: TestCase): void {
    const { state, errors = [] } = test.result();
    const format = (lines: number) =>
      [
        `  ${test.module.relativeModuleId} > ${test.fullName}`,
        ...errors.map(({ message, diff = '' }) => firstLines(lines, `${message}\n${diff}`)),
      ].join('\n');
    if (state === 'failed') this.#failed.push(format(1));
    if (test.diagnostic()?.flaky) this.#triedAgain.push(format(12));
  }

  async onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    const states = modules
      .flatMap((module) => [...module.children.allTests()])
      .map((test) => (test.meta().cached ? 'cached' : test.result().state));
    // A file that cannot be loaded has no tests, but it failed.
    const unloadable = modules.filter((module) => module.state() === 'failed' && module.errors().length > 0);
    const count = (state: string) => states.filter((each) => each === state).length;
    tally(count('passed'), count('failed') + unloadable.length, count('cached'));
    const slow = modules
      .map((module) => ({ file: module.relativeModuleId, seconds: module.diagnostic().duration / 1000 }))
      .filter(({ seconds }) => seconds > 10)
      .sort((a, b) => b.seconds - a.seconds)
      .map(({ file, seconds }) => `  ${Math.round(seconds).toString().padStart(4)} s  ${file}`);
    printSection('Files that took more than 10 seconds', slow);
    if (count('cached') > 0)
      console.log(`\nCached, so counted as skipped: ${count('cached')}. Set LOCKSTEP_FRESH=1 to run them.`);
    printSection('Passed only when tried again', this.#triedAgain);
    printSection('Failed', this.#failed);
    for (const filter of parseCLI(['vitest', ...process.argv.slice(2)], { allowUnknownOptions: true }).filter)
      if ((await this.#vitest.globTestSpecifications([filter])).length === 0)
        failRun(`No test file has “${filter}” in its path. Check the spelling.`);
    if (count('skipped') === states.length && modules.every((module) => module.ok()))
      failRun('No test ran. Check the files, and the name after -t.');
  }
}

function failRun(message: string): void {
  console.error(`\n${message}`);
  process.exitCode = 1;
}

const firstLines = (lines: number, text: string) =>
  text
    .trim()
    .split('\n')
    .slice(0, lines)
    .map((line) => `    ${line.slice(0, 300)}`)
    .join('\n');

function printSection(heading: string, tests: readonly string[]): void {
  if (tests.length > 0) console.log(`\n${heading}: ${tests.length}\n${tests.join('\n')}`);
}
