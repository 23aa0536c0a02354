import { stateInWords } from './messages.ts';
import type { TestVerdict } from './verdict.ts';

/** Tests that are shown only as a number. */
export interface Fold {
  readonly state: TestVerdict['state'];
  /** Why they did not run. */
  readonly why?: string;
  readonly tests: readonly TestVerdict[];
}

/**
 * Failures first, one by one. All other tests share one line for each state, and for each reason not to run.
 */
export function foldTests(tests: readonly TestVerdict[]): {
  readonly open: readonly TestVerdict[];
  readonly folds: readonly Fold[];
} {
  const isOpen = ({ failure }: TestVerdict) => failure !== undefined;
  const open = tests.filter(isOpen);
  const folds = new Map<string, Fold>();
  for (const state of ['todo', 'not-run', 'passed'] as const) {
    for (const test of tests) {
      if (test.state !== state || isOpen(test)) continue;
      const { why } = test;
      const key = `${state} ${why}`;
      folds.set(key, {
        state,
        ...(why !== undefined && { why }),
        tests: [...(folds.get(key)?.tests ?? []), test],
      });
    }
  }
  return { open, folds: [...folds.values()] };
}

/** `passed: 10 tests` */
export const foldInWords = ({ state, tests }: Fold): string =>
  `${stateInWords[state]}: ${tests.length === 1 ? '1 test' : `${tests.length} tests`}`;
