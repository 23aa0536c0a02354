/** Helpers for the exercises' test suites, which import this module as `#suite`. */
import { getTests } from '@vitest/runner/utils';
import { expect, inject, it, TestRunner, vi, type TestContext, type TestOptions } from 'vitest';
import type { RecordedStep } from './fold-history.ts';
import { clearHistory, recordStep } from './test-history.ts';
import { buggyClusterTest, correctClusterTest } from './test-meta.ts';
import { unfinished } from './unfinished.ts';

export { copyWithClasses } from './deep-values.ts';
export { assertRequirement, failRequirement, failWithCause } from './fail-test.ts';
export { createProcess, forEachFault, type InjectedFault } from './fault-injection.ts';
export type { RecordedStep };
export { withServerSettings, type ServerSettings } from './server-settings.ts';
export { shortSequences } from './short-sequences.ts';
export { clearHistory, nameLastStep, recordCalls, recordFault, recordStep } from './test-history.ts';

/**
 * Skips the current test if an earlier one in the file failed, because it would add no information, and makes it “to do”
 * if an earlier one is.
 *
 * @param reason shown for a skipped test
 */
export function requireEarlierTests({ task, skip }: TestContext, reason: string): void {
  const errors = getTests(task.file).flatMap(({ result }) => {
    // In plain Vitest, a test that's still to do is skipped, and has only its note.
    const { note = '' } = (result ?? {}) as { note?: string };
    return result?.errors ?? (note.startsWith('To do: ') ? [{ message: note }] : []);
  });
  for (const { message } of errors) {
    const [, todo] = /To do: (.*)/.exec(message) ?? [];
    if (todo !== undefined) unfinished(todo);
  }
  skip(errors.length > 0, reason);
}

type TestBody = (context: TestContext) => unknown;

/**
 * Like Vitest's `it`, for a slow test, such as a simulation. It's skipped if an earlier test in the file failed, and it's
 * “to do” if an earlier one is. A skipped test lowers the learner's score, so use `it` for every quick one.
 */
export function dependentTest(
  name: string,
  ...definition: [test: TestBody] | [options: TestOptions, test: TestBody]
): void {
  const [options, test] = definition.length === 1 ? [{}, definition[0]] : definition;
  it(name, options, async (context) => {
    requireEarlierTests(context, 'The earlier tests have to pass first.');
    await test(context);
  });
}

/**
 * Runs the learner's file again, as a new process would, so that its top-level variables and `static` fields start over.
 * The files that it imports don't run again, and neither does a file with a top-level `await`.
 *
 * @param imported the exports that the suite needs, under their own names, such as `{ Checkout }`
 * @returns their new versions
 */
export function reloadSolution<Exports extends object>(imported: Exports): Exports {
  const fresh = (inject('reloadSolution' as never) as () => Record<string, unknown>)();
  return Object.fromEntries(Object.keys(imported).map((name) => [name, fresh[name]])) as Exports;
}

/**
 * Runs a scenario twice. Use it in the first test that changes an instance's state: if instances share that state, a
 * later test would fail for a reason that its history doesn't show.
 *
 * @param noun what the scenario creates an instance of, such as `bank`
 */
export function checkTwoInstances(noun: string, scenario: () => void): void {
  scenario();
  clearHistory();
  try {
    scenario();
  } catch (error) {
    if (error instanceof Error && error.name === 'AssertionError')
      error.message = `The same steps worked for one ${noun}, but not for a second. Do they share a \`static\` field or a top-level variable? ${error.message}`;
    throw error;
  }
}

/**
 * Lets a solution back off with `setTimeout` without slowing the test: whenever the test waits, the next timer fires.
 * Timers that outlive the test never fire. The suite's fakes must use only microtasks, as those of
 * `createProcess` do.
 *
 * @param clocks those that follow the fake time too
 * @returns a function that restores the real timers, for `beforeEach`
 */
export function skipSleeps(...clocks: ('Date' | 'performance')[]): () => void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', ...clocks] });
  const interval = setInterval(() => {
    // Firing thousands of deadlines that were never cleared would block the grader for seconds.
    if (!TestRunner.getCurrentTest()?.meta.hasReturned) vi.advanceTimersToNextTimer();
  }, 1);
  return () => {
    clearInterval(interval);
    vi.useRealTimers();
  };
}

/**
 * Checks for a solution that is a scenario. Each returns a problem and the line that causes it, or undefined
 * if it passes.
 */
export interface ScenarioChecks {
  /** The stub's “To do” text, if the learner hasn't written anything yet. */
  readonly todo: string | undefined;
  readonly tests: Readonly<
    Record<
      'buggyCluster' | 'correctCluster',
      () => { readonly message: string; readonly line?: number } | undefined
    >
  >;
}

/**
 * Defines a hunt's two tests. The second is skipped if the first fails, because it would report the same problem.
 *
 * @param options for the first test, whose hints lead to the bug
 */
export function defineScenarioTests({ todo, tests }: ScenarioChecks, options: TestOptions = {}): void {
  for (const [{ name, meta }, check, own] of [
    [buggyClusterTest, tests.buggyCluster, options],
    [correctClusterTest, tests.correctCluster, undefined],
  ] as const)
    dependentTest(name, { ...own, meta: { ...meta, ...own?.meta } }, () => {
      if (todo !== undefined) unfinished(todo);
      const problem = check();
      if (problem === undefined) return;
      if (problem.line !== undefined) (inject('reportLine' as never) as (line: number) => void)(problem.line);
      expect.fail(problem.message);
    });
}

/**
 * The size of a state or an argument that exposes a limit of up to 1,000 items. Build it directly, and make only a few
 * calls with it.
 */
export const longHistory = 1_200;

/**
 * How many calls build up a solution's state, which exposes a limit of up to 100 items. It's small because a correct
 * solution can print or copy its whole state, or replay its whole log, in every call.
 */
export const manyCalls = 120;

/**
 * The seeds from 1 to `count`, or only the one given on the command line: `npm test -- raft/raft-node --seed
 * 7`.
 */
export function seeds(count: number): readonly number[] {
  const named = inject('seed' as never) as number | undefined;
  return named === undefined ? Array.from({ length: count }, (_, index) => index + 1) : [named];
}

/** The last line of a failure message, with the command that reruns one seed. */
export const rerunSeedHint = (exercise: string, seed: number): string =>
  `To run only this seed: npm test -- ${exercise} --seed ${seed}`;

export interface FailedRun {
  readonly message: string;
  /** The run's history. */
  readonly steps?: readonly RecordedStep[];
  /** What the solution threw, or an error whose causes lead to it. The grader shows that first, with its line. */
  readonly cause?: unknown;
  /** The run's events, one per line. It's called only for `--seed N --full`. */
  formatTrace(): string;
}

const maxTraceLines = 50_000;

/** Fails the test with the report of a simulated run. */
export function failRun({ message, steps = [], cause, formatTrace }: FailedRun): never {
  for (const step of steps) recordStep(step);
  const trace = inject('printsTrace' as never) ? formatTrace().trimEnd().split('\n') : undefined;
  // A flood of messages would exceed the sandbox's output limit.
  if (trace && trace.length > maxTraceLines)
    trace.splice(maxTraceLines, Infinity, `… and ${trace.length - maxTraceLines} more events`);
  try {
    return expect.fail(message);
  } catch (error) {
    throw Object.assign(error as Error, cause !== undefined && { cause }, trace && { trace });
  }
}

/** Shows these sentences once the exercise is solved. */
export const reportStatistics = ({ task }: TestContext, statistics: readonly string[]): void =>
  void Object.assign(task.meta, { statistics });

/** With `--debug`, pauses in the debugger. Call it before repeating the run that a report describes. */
export function pauseBeforeReplay(): void {
  // The failed run comes next. Set your breakpoints now, and then resume.
  // oxlint-disable-next-line no-debugger
  if (inject('isDebugging' as never)) debugger;
}

export { describeSolutionStack } from './solution-paths.ts';
export { runLink } from './run-link.ts';
