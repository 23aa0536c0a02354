import { TestRunner } from 'vitest';
import type { File, Task, Test } from '@vitest/runner';
import { getNames, getTests } from '@vitest/runner/utils';
import { stackFrames } from '../../lib/text/normalize-js-errors.ts';
import type { Guard } from '../compiler/loop-guard.ts';
import { cut, showBriefly } from '../compiler/print.ts';
import { asError, asUncaught } from '../compiler/to-error.ts';
import { onUncaught } from '../compiler/uncaught.ts';
import { watchIntrinsics } from './detect-tampering.ts';
import { comparisonIn, isToldBySuite } from './comparison.ts';
import { StatefulTestFailure } from '../differential/stateful-test.ts';
import type { TestEvent, RawError, RawResult } from './test-events.ts';
import { limits } from './limits.ts';
import { watchOutside, type Drawn } from './detect-nondeterminism.ts';
import type { PlainNames } from '../differential/shrink-call.ts';
import type { FirstWrongCall, Recorder } from '../differential/call-recorder.ts';
import { isUnfinished, takeUnfinished } from './unfinished.ts';

interface Grading {
  readonly guard: Guard;
  readonly recorder: Recorder;
  /** Loads the suite, and with it the answer. */
  load(): Promise<unknown>;
  /** Gives the recorder the right answers, if there are any. */
  loadRight(): Promise<void>;
  write(entry: TestEvent): void;
}

/**
 * Vitest's own runner, which also writes a journal. The page and the command line both grade with this class; only
 * the destination of the journal differs.
 */
export function journallingRunner({ guard, recorder, load, loadRight, write }: Grading) {
  const outside = watchOutside();
  const undoTampering = watchIntrinsics();
  const turn = nextTurn();
  let tampered: string | undefined;
  let isOver = false;
  let uncaught: Error | undefined;
  /** Read before any timer can fire, so that the speed of the machine does not matter. */
  let lateTimer: Drawn | undefined;
  /** What is known of the failure of the current test, or of the file. */
  let found: Partial<RawResult> = {};
  onUncaught((reason, isPromise) => (uncaught ??= asUncaught(reason, isPromise, guard)));

  return class JournallingRunner extends TestRunner {
    /** Whether the answer has changed a built-in, so that even this runner may have failed. */
    get isTampered() {
      return tampered !== undefined;
    }

    override async importFile() {
      try {
        await inTime(limits.test, guard, load);
        outside.endTimers();
      } catch (thrown) {
        if (thrown instanceof OverdueError) found = { waited: thrown.ms };
        throw asError(thrown, guard);
      }
    }

    async onCollected(files: File[]) {
      // Timers without a delay that the file has set fire before this one: an error in them belongs to the file, not
      // to a test.
      await new Promise((resolve) => later(resolve, 1));
      await turn();
      tampered ??= undoTampering();
      const file = files[0]!;
      const error = file.result?.errors?.[0] ?? uncaught;
      write({
        at: 'collected',
        tests: getTests(file).map(fullName),
        ...(error && { error: rawError(error) }),
        ...found,
        ...(tampered !== undefined && { tampered }),
      });
      takeUnfinished();
    }

    override async onBeforeRunTask(test: Test) {
      // An endless answer reaches the time limit only once, not again in each test.
      if (isOver && test.mode === 'run') {
        test.mode = 'skip';
        const result = { state: 'skip', skipped: 'An earlier test did not finish.' } as const;
        write({ at: 'end', test: fullName(test), result });
      }
      if (test.mode === 'run' || test.mode === 'queued') write({ at: 'start', test: fullName(test) });
      await super.onBeforeRunTask(test);
    }

    override onBeforeTryTask(test: Test) {
      uncaught = lateTimer = undefined;
      found = {};
      guard.begin();
      recorder.begin();
      outside.begin();
      super.onBeforeTryTask(test);
    }

    async runTask(test: Test) {
      const run = () => inTime(limits.test, guard, TestRunner.getTestFn(test));
      try {
        await run();
        tampered ??= undoTampering();
        lateTimer = outside.endTimers();
      } catch (thrown) {
        tampered ??= undoTampering();
        outside.endTimers();
        // If a timer threw the error that the test was waiting for, report that error instead of the time-out.
        const error = uncaught && thrown instanceof OverdueError ? uncaught : asError(thrown, guard);
        found = await explain(error, run);
        throw error;
      }
    }

    /** A promise that nobody awaits may still reject: wait for that before the verdict. */
    override async onAfterTryTask(test: Test) {
      await turn();
      super.onAfterTryTask(test);
      const error = uncaught ?? timerError(lateTimer);
      if (error) throw error;
    }

    /** `onAfterRunTask` is not called for a test that skips itself because an earlier one failed. */
    onAfterRetryTask(test: Test) {
      if (test.result?.state !== 'skip') return;
      const { note: skipped } = test.result as { readonly note?: string };
      const result = { state: 'skip', ...(skipped !== undefined && { skipped }) } as const;
      write({ at: 'end', test: fullName(test), result });
    }

    override onAfterRunTask(test: Test) {
      super.onAfterRunTask(test);
      tampered ??= undoTampering();
      const error = test.result?.errors?.[0];
      const unfinished = takeUnfinished();
      const { endlessLine } = guard;
      isOver ||= endlessLine !== undefined || found.waited !== undefined;
      write({
        at: 'end',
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
          ...(unfinished !== undefined && { unfinished }),
          ...(endlessLine !== undefined && { endlessLine }),
          ...(tampered !== undefined && { tampered }),
        },
      });
    }
  };

  /**
   * Finds out more about the error of a test. If the suite does not tell a story of its own, the test is repeated with
   * the right answers beside the learner's, which costs nothing as long as all tests pass.
   */
  async function explain(error: Error, repeat: () => Promise<void>): Promise<Partial<RawResult>> {
    const { endlessLine, suspectLine } = guard;
    const { last, steps } = recorder;
    const { drawn } = outside;
    if (error instanceof OverdueError) return { waited: error.ms, ...(last && { last }) };
    if (endlessLine !== undefined) return last ? { last } : {};
    const compared = comparisonIn(error, steps);
    const known = {
      ...(compared && { compared }),
      ...(suspectLine !== undefined && { suspectLine }),
      ...(drawn && { drawn }),
    };
    if (error instanceof StatefulTestFailure)
      return { ...known, ...(error.blame && { blame: await shrink(error.blame, error.plainNames) }) };
    if (tampered !== undefined || uncaught || isUnfinished() || isToldBySuite(error) || !last) return known;
    await loadRight();
    if (!recorder.canCompare) return known;
    recorder.beginComparison();
    const isUnsteady = await silently(repeat).then(
      () => true,
      () => false,
    );
    outside.endTimers();
    const blame = recorder.endComparison();
    return { ...known, ...(blame ? { blame: await shrink(blame) } : isUnsteady && { isUnsteady }) };
  }

  /** Pauses regularly, so that the watchdog doesn't take the thread for blocked. */
  async function shrink(found: FirstWrongCall, plainNames?: PlainNames): Promise<FirstWrongCall> {
    if (tampered !== undefined || isUnfinished() || guard.endlessLine !== undefined) return found;
    const steps = recorder.shrink(found, plainNames);
    try {
      return await silently(async () => {
        for (let count = 1; ; count++) {
          const step = steps.next();
          if (step.done) return step.value;
          if (count % 10 === 0) await turn();
        }
      });
    } finally {
      // What the solution did with other inputs isn't part of this test's result.
      outside.endTimers();
      takeUnfinished();
    }
  }
}

/** Runs something again without its output, which the console has already shown. */
export async function silently<Result>(run: () => Promise<Result>): Promise<Result> {
  const { console } = globalThis;
  globalThis.console = new Proxy(console, { get: () => () => {} });
  try {
    return await run();
  } finally {
    globalThis.console = console;
  }
}

/** A timer that outlives its test would disturb another one, at another moment on each machine. */
const timerError = (timer: Drawn | undefined): Error | undefined =>
  timer &&
  Object.assign(
    new Error(
      `The \`${timer.what}\` on line ${timer.line} was still pending when the test ended, so its callback runs too late. Do the work synchronously, or await it.`,
    ),
    { name: 'Late timer', stack: `.answer.js:${timer.line}` },
  );

const fullName = (task: Task) => getNames(task).slice(1).join(' › ');

const later = setTimeout;
const every = setInterval;
const stop = clearInterval;

class OverdueError extends Error {
  readonly ms: number;
  constructor(ms: number) {
    super(`Nothing happened in ${ms} ms.`);
    this.ms = ms;
  }
}

/**
 * Rejects when a test or a file waits too long without a new turn of the guard. It counts its own ticks instead of
 * reading a clock, so no time passes while the thread is busy, however slow it is.
 */
async function inTime(ms: number, guard: Guard, work: () => unknown): Promise<void> {
  const tick = 100;
  let timer: ReturnType<typeof setInterval>;
  try {
    // Promise.race would wait forever if the answer broke the iterator of lists.
    await new Promise((resolve, reject) => {
      let waited = 0;
      let { turns } = guard;
      timer = every(() => {
        waited = guard.turns === turns ? waited + tick : 0;
        ({ turns } = guard);
        if (waited > ms) reject(new OverdueError(ms));
      }, tick);
      void (async () => work())().then(resolve, reject);
    });
  } finally {
    stop(timer!);
  }
}

interface SerializedError {
  name?: unknown;
  message?: unknown;
  stack?: unknown;
}

/** How many characters of a message are told, and of a link at its end, which can hold a whole run. */
const longest = 2_000;
const longestLink = 16_000;

function cutMessage(message: string): string {
  const last = message.slice(message.lastIndexOf('\n'));
  const isLink = last.length <= longestLink && /^\n.+: \/\S*#\S+$/.test(last);
  return isLink ? cut(message.slice(0, -last.length), longest) + last : cut(message, longest);
}

/** Hooks of a suite can throw errors that have not passed through `asError`. */
function rawError(error: SerializedError): RawError {
  const text = (value: unknown) => (typeof value === 'string' ? value : undefined);
  return {
    name: cut(text(error.name) ?? 'Error', longest),
    message: cutMessage(text(error.message) ?? showBriefly(error)),
    stack: cut(stackFrames(text(error.stack) ?? ''), longest),
  };
}

/** The host's own functions, saved before a worker removes them from the program's scope. */
const immediately = typeof setImmediate === 'function' ? setImmediate : undefined;
const Channel = MessageChannel;

/**
 * Resolves when everything that was ready to run has run, including handlers of unhandled rejections. Avoids timers
 * if possible: browsers delay the sixth timer of a chain by 4 ms, and a suite would wait after every test.
 */
function nextTurn(): () => Promise<void> {
  if (immediately) return () => new Promise((resolve) => void immediately(resolve));
  const { port1, port2 } = new Channel();
  const hop = () =>
    new Promise<void>((resolve) => {
      port1.onmessage = () => resolve();
      port2.postMessage(undefined);
    });
  // A rejection is reported in its own turn, which may come after the first message, but comes before the second.
  return async () => {
    await hop();
    await hop();
  };
}
