import type { Reporter, TestSpecification } from 'vitest/node';

export interface TestFileProgress {
  readonly done: number;
  readonly total: number;
}

/** A Vitest reporter that tells the parent process, over IPC, how many test files have finished. */
export default class ProgressReporter implements Reporter {
  #done = 0;
  #total = 0;

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = files.length;
  }

  onTestModuleEnd(): void {
    process.send?.({ done: ++this.#done, total: this.#total } satisfies TestFileProgress);
  }
}
