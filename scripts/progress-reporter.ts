import type { Reporter, TestModule, TestSpecification } from 'vitest/node';

export interface TestProgress {
  /** `done` and `total` count files. */
  done: number;
  total: number;
  /** `passed`, `failed` and `skipped` count tests. */
  passed: number;
  failed: number;
  skipped: number;
  firstFailure?: string;
}

/** A Vitest reporter that sends its progress to the parent process, over IPC, after each test file. */
export default class ProgressReporter implements Reporter {
  #progress: TestProgress = { done: 0, total: 0, passed: 0, failed: 0, skipped: 0 };

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#progress.total = files.length;
  }

  onTestModuleEnd(file: TestModule): void {
    const progress = this.#progress;
    progress.done++;
    progress.passed += [...file.children.allTests('passed')].length;
    progress.skipped += [...file.children.allTests('skipped')].length;
    for (const test of file.children.allTests('failed')) {
      progress.failed++;
      progress.firstFailure ??= `${test.fullName}: ${test.result().errors?.[0]?.message}`;
    }
    for (const { message } of file.errors()) progress.firstFailure ??= `${file.relativeModuleId}: ${message}`;
    process.send?.(progress);
  }
}
