import type { Reporter, TestCase, TestModule } from 'vitest/node';
import { tally } from '../scripts/tally.ts';

/**
 * Ends the output of a run with the slowest files, with what failed, and with the tests that passed only when they were tried again,
 * including their first errors. People read a log from its end, and a second try must not hide a fault.
 */
export class LastLines implements Reporter {
  readonly #failed: string[] = [];
  readonly #triedAgain: string[] = [];

  onTestCaseResult(test: TestCase): void {
    const { state, errors = [] } = test.result();
    const tell = (lines: number) =>
      [
        `  ${test.module.relativeModuleId} > ${test.fullName}`,
        ...errors.map(({ message, diff = '' }) => first(lines, `${message}\n${diff}`)),
      ].join('\n');
    if (state === 'failed') this.#failed.push(tell(1));
    if (test.diagnostic()?.flaky) this.#triedAgain.push(tell(12));
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const states = modules
      .flatMap((module) => [...module.children.allTests()])
      .map((test) => (test.meta().cached ? 'cached' : test.result().state));
    // A file that cannot be loaded has no tests, but it failed.
    const broken = modules.filter((module) => module.state() === 'failed' && module.errors().length > 0);
    const count = (state: string) => states.filter((each) => each === state).length;
    tally(count('passed'), count('failed') + broken.length, count('cached'));
    const slow = modules
      .map((module) => ({ file: module.relativeModuleId, seconds: module.diagnostic().duration / 1000 }))
      .filter(({ seconds }) => seconds > 10)
      .sort((a, b) => b.seconds - a.seconds)
      .map(({ file, seconds }) => `  ${Math.round(seconds).toString().padStart(4)} s  ${file}`);
    say('Files that took more than 10 seconds', slow);
    if (count('cached') > 0)
      console.log(`\nCached, so counted as skipped: ${count('cached')}. Set LOCKSTEP_FRESH=1 to run them.`);
    say('Passed only when tried again', this.#triedAgain);
    say('Failed', this.#failed);
  }
}

const first = (lines: number, text: string) =>
  text
    .trim()
    .split('\n')
    .slice(0, lines)
    .map((line) => `    ${line.slice(0, 300)}`)
    .join('\n');

function say(what: string, tests: readonly string[]): void {
  if (tests.length > 0) console.log(`\n${what}: ${tests.length}\n${tests.join('\n')}`);
}
