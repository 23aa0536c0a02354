import type { FullConfig, FullResult, Reporter, Suite } from '@playwright/test/reporter';
import { tally } from '../../../scripts/tally.ts';

/** Adds this run's counts to the total that `.ci/run` prints. */
export default class TallyReporter implements Reporter {
  private suite: Suite | undefined;

  onBegin(_config: FullConfig, suite: Suite): void {
    this.suite = suite;
  }

  onEnd({ status }: FullResult): void {
    const outcomes = (this.suite?.allTests() ?? []).map((test) => test.outcome());
    const passed = outcomes.filter((outcome) => outcome === 'expected').length;
    const failed = outcomes.filter((outcome) => outcome === 'unexpected' || outcome === 'flaky').length;
    // A run can fail without a failed test, for example if a file doesn't load.
    tally(passed, status === 'passed' ? failed : Math.max(failed, 1));
  }

  printsToStdio(): boolean {
    return false;
  }
}
