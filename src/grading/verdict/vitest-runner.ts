import { TestRunner } from 'vitest';
import type { File, Task, Test } from '@vitest/runner';
import { getNames, getTests } from '@vitest/runner/utils';
import { stackWithoutMessage } from '../../lib/text/normalize-js-errors.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';
import type { LoopGuard } from '../compiler/loop-guard.ts';
import { truncateText, inspectBriefly } from '../compiler/inspect-value.ts';
import { toError, toUncaughtError } from '../compiler/to-error.ts';
import { onUncaught } from '../compiler/on-uncaught-error.ts';
import { detectTampering } from './detect-tampering.ts';
import { differencesFromAssertionError } from './assertion-differences.ts';
import type { TestEvent, RawError, RawTestResult } from './test-events.ts';
import { dependencyInStack } from './exercise-dependencies.ts';
import { historyOfFailure } from './fold-history.ts';
import { truncatedCopy } from './serialize-value.ts';
import { solutionLineInStack } from './solution-paths.ts';
import { timeLimitsMs } from './time-limits.ts';
import { trackPendingTimers, type PendingTimer } from './pending-timers.ts';
import type { CallRecorder } from './call-recorder.ts';
import { takeUnfinished } from './unfinished.ts';

interface GradingRunnerOptions {
  readonly guard: LoopGuard;
  readonly recorder: CallRecorder;
  /** Loads the suite, which imports the solution. */
  load(): Promise<unknown>;
  write(entry: TestEvent): void;
}

/**
 * Creates a subclass of Vitest's runner that reports `TestEvent`s. The browser and the command line both
 * grade with it, and differ only in where the events go.
 */
export function createGradingRunner({ guard, recorder, load, write }: GradingRunnerOptions) {
  const endTimers = trackPendingTimers();
  const undoTampering = detectTampering();
  const flushTasks = createTaskFlusher();
  let tampered: string | undefined;
  let hasTimedOut = false;
  let uncaught: Error | undefined;
  /** Read before any timer can fire, so that the speed of the machine does not matter. */
  let lateTimer: PendingTimer | undefined;
  /** Details about the failure of the current test, or of the file. */
  let found: Partial<RawTestResult> = {};
  onUncaught((reason, isPromise) => (uncaught ??= toUncaughtError(reason, isPromise, guard)));

  return class GradingRunner extends TestRunner {
    /** An error in this runner's own code, which Vitest would report as the failure of a test. */
    crash: unknown;

    #catchCrash(work: () => void) {
      try {
        work();
      } catch (error) {
        this.crash ??= error;
      }
    }

    /** Whether the solution has modified a built-in, which could have broken this runner too. */
    get isTampered() {
      return tampered !== undefined;
    }

    override async importFile() {
      try {
        await withIdleTimeout(timeLimitsMs.test, guard, load);
        endTimers();
      } catch (thrown) {
        if (thrown instanceof OverdueError) found = { waited: thrown.ms };
        throw toError(thrown, guard);
      }
    }

    async onCollected(files: File[]) {
      // Let the file's zero-delay timers fire first, so that their errors are attributed to the file and not
      // to a test.
      await new Promise((resolve) => nativeSetTimeout(resolve, 1));
      await flushTasks();
      tampered ??= undoTampering();
      const file = files[0]!;
      const error = file.result?.errors?.[0] ?? uncaught;
      write({
        type: 'collected',
        tests: getTests(file).map(fullName),
        ...(error && { error: rawError(error) }),
        ...found,
        ...(tampered !== undefined && { tampered }),
      });
      takeUnfinished();
    }

    override async onBeforeRunTask(test: Test) {
      // After one timeout, skip the remaining tests instead of waiting for each to time out.
      if (hasTimedOut && test.mode === 'run') {
        test.mode = 'skip';
        const result = { state: 'skip', skipped: 'An earlier test did not finish.' } as const;
        write({ type: 'end', test: fullName(test), result });
      }
      if (test.mode === 'run' || test.mode === 'queued') write({ type: 'start', test: fullName(test) });
      await super.onBeforeRunTask(test);
    }

    override onBeforeTryTask(test: Test) {
      uncaught = lateTimer = undefined;
      found = {};
      this.#catchCrash(() => {
        guard.reset();
        recorder.reset();
        super.onBeforeTryTask(test);
      });
    }

    async runTask(test: Test) {
      try {
        await withIdleTimeout(timeLimitsMs.test, guard, TestRunner.getTestFn(test));
        tampered ??= undoTampering();
        lateTimer = endTimers();
        test.meta.hasReturned = true;
      } catch (thrown) {
        tampered ??= undoTampering();
        endTimers();
        // If a timer threw while the test was waiting, report that error instead of the timeout.
        const error = uncaught && thrown instanceof OverdueError ? uncaught : toError(thrown, guard);
        this.#catchCrash(() => (found = observationsOf(error)));
        throw error;
      }
    }

    /** Waits for unhandled rejections before the test's result is recorded. */
    override async onAfterTryTask(test: Test) {
      await flushTasks();
      super.onAfterTryTask(test);
      const error = uncaught ?? timerError(lateTimer);
      if (error) throw error;
    }

    /** `onAfterRunTask` is not called for a test that skips itself because an earlier one failed. */
    onAfterRetryTask(test: Test) {
      if (test.result?.state !== 'skip') return;
      const { note } = test.result as { readonly note?: string };
      const result = { state: 'skip', ...(note !== undefined && { skipped: note }) } as const;
      write({ type: 'end', test: fullName(test), result });
    }

    override async onAfterRunTask(test: Test) {
      super.onAfterRunTask(test);
      tampered ??= undoTampering();
      if (this.crash && !this.isTampered) return;
      const error = test.result?.errors?.[0];
      const unfinished = takeUnfinished();
      const { endlessLine } = guard;
      hasTimedOut ||= endlessLine !== undefined || found.waited !== undefined;
      write({
        type: 'end',
        test: fullName(test),
        result: {
          state:
            test.mode === 'skip' || test.mode === 'todo'
              ? 'skip'
              : test.result?.state === 'pass'
                ? 'pass'
                : 'fail',
          ...found,
          ...(error && { error: rawError(error) }),
          ...('statistics' in test.meta && { statistics: test.meta.statistics as string[] }),
          ...(unfinished !== undefined && { unfinished }),
          ...(endlessLine !== undefined && { endlessLine }),
          ...(tampered !== undefined && { tampered }),
        },
      });
      if (!error) return;
      // The solution can still have work in flight, whose errors and timers would otherwise fail the next test.
      await flushTasks();
      endTimers();
      takeUnfinished();
    }
  };

  /** What was observed during a test that failed with this error. */
  function observationsOf(error: Error): Partial<RawTestResult> {
    const { last, reportedLine } = recorder;
    const steps = historyOfFailure(recorder.steps, String(error.message));
    if (error instanceof OverdueError) return { waited: error.ms, ...steps, ...(last && { last }) };
    if (guard.endlessLine !== undefined) return { ...steps, ...(last && { last }) };
    const compared = differencesFromAssertionError(error);
    const isAssertion = error.name === 'AssertionError';
    const requirement: unknown = Reflect.get(error, 'requirement');
    // The simulator's own error has the stack of its cause.
    const isWrapper = isAssertion || error.name === 'WorldError';
    const own = !isAssertion && isThrownInSolution(error) ? error : undefined;
    const exception = (own && !isWrapper ? own : causeInSolution(error)) ?? own ?? uncaught;
    // A call that's shown beside a failure looks like its cause, so it must be the one that threw or was compared.
    const isAboutLastCall = exception
      ? last?.result === undefined
      : isAssertion
        ? compared && deepEqual(last?.result, truncatedCopy(Reflect.get(error, 'actual')))
        : true;
    return {
      ...steps,
      ...(isAssertion && 'trace' in error && Array.isArray(error.trace) && { trace: error.trace }),
      ...(isAssertion && typeof requirement === 'number' && { requirement }),
      ...(compared && { compared }),
      ...(reportedLine !== undefined && { reportedLine }),
      ...(exception && exception !== error && { cause: rawError(exception) }),
      ...(last && isAboutLastCall && { last }),
    };
  }

  /** The solution's exception, if a suite or the simulator caught it and threw its own error with a `cause`. */
  function causeInSolution(error: Error): Error | undefined {
    let found: Error | undefined;
    // The limit is for a circular chain.
    for (let { cause } = error, depth = 0; cause !== undefined && depth < 10; depth++) {
      const each = toError(cause, guard);
      if (each.name !== 'AssertionError' && isThrownInSolution(each)) found = each;
      ({ cause } = each);
    }
    return found;
  }
}

const isThrownInSolution = ({ stack = '' }: Error): boolean =>
  (solutionLineInStack(stack) ?? dependencyInStack(stack)) !== undefined;

/**
 * The error for a timer that outlives its test. It would disturb a later test, depending on the machine's
 * speed.
 */
const timerError = (timer: PendingTimer | undefined): Error | undefined =>
  timer &&
  Object.assign(
    new Error(
      `The \`${timer.callee}\` on line ${timer.line} was still pending when the test ended, so its callback runs too late. Do the work synchronously, or await it.`,
    ),
    { name: 'Late timer', stack: `.answer.js:${timer.line}` },
  );

const fullName = (task: Task) => getNames(task).slice(1).join(' › ');

const nativeSetTimeout = setTimeout;
const nativeSetInterval = setInterval;
const nativeClearInterval = clearInterval;

class OverdueError extends Error {
  readonly ms: number;
  constructor(ms: number) {
    super(`Nothing happened in ${ms} ms.`);
    this.ms = ms;
  }
}

/**
 * Rejects with `OverdueError` if `work` waits longer than `ms` without the guard recording progress. It
 * counts timer ticks instead of reading a clock, so time in which the thread is busy doesn't count.
 */
async function withIdleTimeout(ms: number, guard: LoopGuard, work: () => unknown): Promise<void> {
  const tick = 100;
  let timer: ReturnType<typeof setInterval>;
  try {
    // Promise.race would never settle if the solution broke the array iterator.
    await new Promise((resolve, reject) => {
      let waited = 0;
      let { progressCount } = guard;
      timer = nativeSetInterval(() => {
        waited = guard.progressCount === progressCount ? waited + tick : 0;
        ({ progressCount } = guard);
        if (waited > ms) reject(new OverdueError(ms));
      }, tick);
      void (async () => work())().then(resolve, reject);
    });
  } finally {
    nativeClearInterval(timer!);
  }
}

interface SerializedError {
  name?: unknown;
  message?: unknown;
  stack?: unknown;
}

/** The maximum length of a message in characters. */
const maxMessageLength = 2_000;
/** A test's own message can tell the story of a whole run. */
const maxAssertionLength = 8_000;
/** A trailing link can encode a whole run. */
const maxLinkLength = 16_000;

function truncateMessage(message: string, maxLength: number): string {
  const last = message.slice(message.lastIndexOf('\n'));
  const isLink = last.length <= maxLinkLength && /^\n.+: \/\S*#\S+$/.test(last);
  return isLink
    ? truncateText(message.slice(0, -last.length), maxLength) + last
    : truncateText(message, maxLength);
}

/** Hooks of a suite can throw errors that have not passed through `toError`. */
function rawError(error: SerializedError): RawError {
  const text = (value: unknown) => (typeof value === 'string' ? value : undefined);
  return {
    name: truncateText(text(error.name) ?? 'Error', maxMessageLength),
    message: truncateMessage(
      text(error.message) ?? inspectBriefly(error),
      error.name === 'AssertionError' ? maxAssertionLength : maxMessageLength,
    ),
    stack: truncateText(stackWithoutMessage(text(error.stack) ?? ''), maxMessageLength),
  };
}

/** The host's own functions, saved before a worker removes them from the program's scope. */
const nativeSetImmediate = typeof setImmediate === 'function' ? setImmediate : undefined;
const Channel = MessageChannel;

/**
 * Returns a function that waits until all ready tasks have run, including unhandled-rejection handlers. It
 * avoids timers, because browsers clamp nested ones to 4 ms, which would slow down every test.
 */
function createTaskFlusher(): () => Promise<void> {
  if (nativeSetImmediate) return () => new Promise((resolve) => void nativeSetImmediate(resolve));
  const { port1, port2 } = new Channel();
  const hop = () =>
    new Promise<void>((resolve) => {
      port1.onmessage = () => resolve();
      port2.postMessage(undefined);
    });
  // A rejection is reported in its own task, which can come after the first message but always precedes the
  // second.
  return async () => {
    await hop();
    await hop();
  };
}
