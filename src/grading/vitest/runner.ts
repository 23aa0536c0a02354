import inspector from 'node:inspector';
import { relative } from 'node:path';
import type { Suite, Test } from '@vitest/runner';
import { getTests } from '@vitest/runner/utils';
import { TestRunner } from 'vitest';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { evaluateModule } from '../compiler/evaluate-module.ts';
import {
  createLoopGuard,
  unreportedLineNumber,
  EndlessLoopError,
  type LoopGuard,
} from '../compiler/loop-guard.ts';
import { createCallRecorder, type ExportedValues } from '../verdict/call-recorder.ts';
import { createSuiteContext, type ExerciseCode } from '../sandbox/worker/suite-context.ts';
import { formatCall, formatHistory } from '../cli/format-failure.ts';
import { historyOfFailure } from '../verdict/fold-history.ts';
import { printCall } from '../verdict/format-call.ts';
import { installPlainCopyMatchers } from '../verdict/plain-copy-matchers.ts';
import { takeUnfinished } from '../verdict/unfinished.ts';

installPlainCopyMatchers();

/** More than the grader allows, because code runs more slowly under Vitest. In milliseconds of CPU time. */
const loopLimit = 5_000;

/** By the path of a learner's file, which can have been loaded for an earlier suite. */
const reloaders = new Map<string, () => Record<string, unknown>>();

function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/**
 * Runs an exercise's suite under plain Vitest. It provides what `#suite` gets from the grader, skips tests that reach
 * `unfinished()`, and adds the learner's last call to a failure.
 */
export default class ExerciseRunner extends TestRunner {
  readonly #guard = createLoopGuard(loopLimit, { cpuTimeMs: cpuTime });
  #recorder = createCallRecorder(this.#guard);
  #path = '';
  #hasLooped = false;
  #isUntouchedBuggyStub = false;

  override async importFile(...args: Parameters<TestRunner['importFile']>) {
    Object.assign(globalThis, { __lockstep_runner: this });
    this.#hasLooped = false;
    this.#guard.reset();
    const debugPort = process.env['LOCKSTEP_DEBUG'];
    if (debugPort) waitForDebugger(Number(debugPort));
    await super.importFile(...args);
    if (debugPort) pauseBeforeTests();
  }

  /**
   * Called by the module that a suite imports.
   *
   * @param buggyStub the starter code, if it has a bug. Its tests are skipped, so that a fresh clone passes.
   * @returns the learner's exports, with every call recorded
   */
  async loadSolution(
    path: string,
    load: () => Promise<ExportedValues>,
    code: ExerciseCode,
    buggyStub?: string,
  ): Promise<ExportedValues> {
    const { recorder, provided } = createSuiteContext(this.#guard, code);
    this.#path = path;
    this.#isUntouchedBuggyStub = readText(path) === buggyStub;
    this.#recorder = recorder;
    // `provide` in the configuration can't pass functions.
    const { providedContext } = Reflect.get(globalThis, '__vitest_worker__') as { providedContext: object };
    const seed = process.env['LOCKSTEP_SEED'];
    const reloadSolution = () => recorder.watch(reloaders.get(path)!());
    Object.assign(providedContext, provided, {
      reloadSolution,
      isDebugging: 'LOCKSTEP_DEBUG' in process.env,
      seed: seed ? Number(seed) : undefined,
    });
    return recorder.watch(await load());
  }

  /** Called by a learner's file, to run its code. */
  async evaluate(path: string, ...module: Parameters<typeof evaluateModule>): Promise<void> {
    reloaders.set(path, await evaluateModule(...module));
  }

  /** Called by a learner's file. It may also run as a dependency of another exercise, whose lines are the ones to report. */
  guardFor(path: string): Pick<LoopGuard, 'start' | 'loop' | 'threw'> {
    const guard = this.#guard;
    const isUnderTest = () => path === this.#path;
    return {
      start: guard.start,
      loop: (line, start) => guard.loop(isUnderTest() ? line : unreportedLineNumber, start),
      threw: guard.threw,
    };
  }

  async runTask(test: Test) {
    if (this.#isUntouchedBuggyStub)
      test.context.skip('To do: fix the bug. The tests run once you change the file.');
    if (this.#hasLooped) test.context.skip('An earlier test did not finish.');
    takeUnfinished();
    this.#guard.reset();
    this.#recorder.reset();
    try {
      await TestRunner.getTestFn(test)();
    } catch (error) {
      this.#hasLooped = error instanceof EndlessLoopError;
      if (error instanceof Error && error.name === 'AssertionError') this.#explain(error);
      throw error;
    }
  }

  /** Runs after the `afterEach` hooks, which need to see the error, and before Vitest reports the result. */
  onAfterRetryTask({ result }: Test) {
    const todo = takeUnfinished();
    if (todo !== undefined && result) Object.assign(result, { state: 'skip', note: `To do: ${todo}` });
  }

  /** Vitest passes a file or a group in which nothing failed, even if its tests are still to do. */
  override async onAfterRunSuite(suite: Suite) {
    await super.onAfterRunSuite(suite);
    const isUnfinished = getTests(suite).some(({ result }) =>
      (result as { note?: string } | undefined)?.note?.startsWith('To do: '),
    );
    if (suite.result?.state === 'pass' && isUnfinished) suite.result.state = 'skip';
  }

  /** The stack of a failed assertion has no frame in the learner's file, so add what the grader knows. */
  #explain(error: Error): void {
    const { last } = this.#recorder;
    const { steps = [], keySteps = [] } = historyOfFailure(this.#recorder.steps, error.message);
    const history = formatHistory({ history: steps, recordedCount: steps.length, keySteps });
    const path = relative(repoRoot, this.#path).replaceAll('\\', '/');
    if (steps.length > 0) error.message += ['\nWhat happened:', ...history].join('\n');
    if (last) error.message += `\nLast call: ${formatCall(printCall(last)).join('\n')}`;
    const line = this.#recorder.reportedLine;
    error.message += `\nYour solution: ${path}${line === undefined ? '' : `:${line}`}`;
  }
}

/** Listens on a free port if this one is taken. Node prints the address. */
function waitForDebugger(port: number): void {
  if (inspector.url() === undefined) inspector.open(port, '127.0.0.1');
  if (inspector.url() === undefined) inspector.open(0, '127.0.0.1');
  inspector.waitForDebugger();
}

function pauseBeforeTests(): void {
  // oxlint-disable-next-line no-debugger
  debugger; // Your solution is loaded. Open it (Ctrl+P or Cmd+P), set your breakpoints, and resume.
}
