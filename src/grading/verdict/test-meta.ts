/** What a suite says about each test in Vitest's `meta` option, and the tests that `#suite` defines. */
import type { Hint } from './hint.ts';

/** A test inherits these from its `describe` blocks. Write them as literals, because they're read without running the suite. */
export interface ExerciseTestMeta {
  /** The requirement that the test checks: its position in the task's list, starting at 1. */
  requirement?: number;
  /** Shown on request while the test fails. A list is revealed one hint at a time. */
  hint?: Hint;
}

declare module '@vitest/runner' {
  interface TaskMeta extends ExerciseTestMeta {
    /** The grader sets this when the test's function has returned, and then waits for unhandled rejections. */
    hasReturned?: boolean;
  }
}

export interface DeclaredTest {
  /** The full name: `group › test` inside a `describe` block. */
  readonly name: string;
  readonly meta: Readonly<ExerciseTestMeta>;
}

export const buggyClusterTest: DeclaredTest = { name: 'the buggy cluster violates a guarantee', meta: {} };

export const correctClusterTest: DeclaredTest = {
  name: 'a correct cluster keeps every guarantee',
  meta: {
    hint: 'The cluster remembers the latest request of only four clients. With more clients, a retry can take effect twice even without the bug.',
  },
};
