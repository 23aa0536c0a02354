import { readTrace } from '../../../sim/trace/validate-trace.ts';
import { failureFromError } from '../../verdict/build-verdict.ts';
import { timeLimitsMs } from '../../verdict/time-limits.ts';
import { unfinished } from '../../verdict/unfinished.ts';
import { codeFrame } from '../../compiler/code-frame.ts';
import { restrictGlobals } from '../../compiler/restrict-globals.ts';
import { createLoopGuard, HEARTBEAT_MS, type LoopGuard } from '../../compiler/loop-guard.ts';
import type { CompiledJob, WorkerPort, WorkerFailure, WorkerMessage } from '../protocol.ts';
import type { CompiledProgram } from '../../compiler/compile-program.ts';
import { toError, toUncaughtError } from '../../compiler/to-error.ts';
import { onUncaught } from '../../compiler/on-uncaught-error.ts';
import { installConsole } from './console.ts';
import { toModuleExports, createModuleLoader, type BuiltinModules } from './module-loader.ts';

export type SendMessage = (message: WorkerMessage) => void;
export type GradeJob = (
  job: Extract<CompiledJob, { type: 'grade' }>,
  send: SendMessage,
  guard: LoopGuard,
  builtins: BuiltinModules,
) => Promise<void>;

/**
 * Runs or grades one job inside a worker, and reports to `port`.
 *
 * @param cpuTimeMs see `createLoopGuard`
 */
export async function serveJob(
  port: WorkerPort,
  job: CompiledJob,
  extraBuiltins: BuiltinModules = {},
  grade?: GradeJob,
  cpuTimeMs?: () => number,
): Promise<void> {
  // Bind it before any learner's code runs, so that replacing MessagePort.prototype.postMessage later has no effect.
  const send: SendMessage = port.postMessage.bind(port);
  const postResult = (value: unknown) => send({ type: 'result', value: withShortTrace(value) });
  /** Posts what a program yields. Where it yields `undefined`, the event loop gets a turn instead. */
  async function postResults(results: Iterable<unknown>): Promise<void> {
    for (const result of results) {
      if (result === undefined) await new Promise((resolve) => setTimeout(resolve));
      else postResult(result);
    }
  }
  const builtins = {
    '#course/unfinished': () => toModuleExports({ unfinished }),
    '#course/page': () => toModuleExports({ postResult, postResults }),
    ...extraBuiltins,
  };
  const nativeSetInterval = setInterval;
  send({ type: 'heartbeat' });
  const { clearInterval: nativeClearInterval } = globalThis;
  const heartbeat = nativeSetInterval(() => send({ type: 'heartbeat' }), HEARTBEAT_MS);
  restrictGlobals(globalThis);
  // A built-in may throw deep inside its own calls: ten frames, V8’s default, would not include the program’s line.
  Error.stackTraceLimit = 50;
  const guard = createLoopGuard(timeLimitsMs.loop, {
    fewIterationsLimitMs: timeLimitsMs.slowLoop,
    cpuTimeMs,
    ignoresPauses: job.isDebugging,
    heartbeat: () => send({ type: 'heartbeat' }),
  });
  // Grading keeps the output of each test separately.
  const output =
    job.type === 'grade'
      ? undefined
      : installConsole({
          write: (entries, dropped) => send({ type: 'console', entries, dropped }),
          draw: (trace) => send({ type: 'trace', trace }),
          clear: () => send({ type: 'cleared' }),
        });
  const startedAt = performance.now();
  try {
    if (job.type === 'run') await runProgram(job.program, guard, builtins);
    else await grade!(job, send, guard, builtins);
    output?.flush();
    send({ type: 'finished', ms: performance.now() - startedAt });
  } catch (error) {
    output?.flush();
    send({ type: 'failed', failure: workerFailure(toError(error, guard), job) });
  } finally {
    nativeClearInterval(heartbeat);
    guard.stop();
  }
}

/** Cuts a result's trace to what the page can draw, so that a long run doesn't exceed `outputLimits`. */
function withShortTrace(result: unknown): unknown {
  try {
    return { ...(result as object), trace: readTrace((result as { trace?: unknown }).trace) };
  } catch {
    return result; // It has no valid trace. The page decides what that means.
  }
}

async function runProgram(
  program: CompiledProgram,
  guard: LoopGuard,
  builtins: BuiltinModules,
): Promise<void> {
  const modules = createModuleLoader(program, builtins, guard);
  const timers = trackTimers();
  const crash = rejectOnUncaught(guard);
  await Promise.race([modules.load(program.entry).then(timers.settled), timers.stalled, crash]);
}

/**
 * A program has ended when its modules have run and no timer is left. It has stalled when its modules have not
 * finished, but no timer is left: the top level awaits a promise that nothing will settle.
 */
function trackTimers() {
  const {
    setTimeout: nativeSetTimeout,
    setInterval: nativeSetInterval,
    clearTimeout: nativeClearTimeout,
  } = globalThis;
  const pending = new Set<unknown>();
  let whenIdle: (() => void) | undefined;
  const idle = () => {
    // Wait for two turns: an unhandled rejection is reported in its own turn.
    if (pending.size === 0)
      nativeSetTimeout(() => nativeSetTimeout(() => pending.size === 0 && whenIdle?.(), 0), 0);
  };
  const track =
    (schedule: typeof nativeSetTimeout, once: boolean) =>
    (callback: (...values: unknown[]) => void, ms?: number, ...values: unknown[]) => {
      const id: unknown = schedule(() => {
        if (once) pending.delete(id);
        try {
          callback(...values);
        } finally {
          idle();
        }
      }, ms);
      pending.add(id);
      return id;
    };
  const clear = (id: unknown) => {
    nativeClearTimeout(id as number);
    if (pending.delete(id)) idle();
  };
  Object.assign(globalThis, {
    setTimeout: track(nativeSetTimeout, true),
    setInterval: track(nativeSetInterval as typeof nativeSetTimeout, false),
    clearTimeout: clear,
    clearInterval: clear,
  });
  return {
    settled: () =>
      new Promise<void>((resolve) => {
        whenIdle = resolve;
        idle();
      }),
    stalled: new Promise<never>((_, reject) => {
      let quiet = 0;
      nativeSetInterval(() => {
        quiet = pending.size === 0 && !whenIdle ? quiet + 1 : 0;
        if (quiet === 20)
          reject(new StalledError('The program is waiting for a promise that will never settle.'));
      }, 50);
    }),
  };
}

class StalledError extends Error {
  override readonly name = 'StalledError';
}

function rejectOnUncaught(guard: LoopGuard): Promise<never> {
  return new Promise((_, reject) => {
    onUncaught((reason, isPromise) => reject(toUncaughtError(reason, isPromise, guard)));
  });
}

function workerFailure(error: Error, job: CompiledJob): WorkerFailure {
  const { name, message, stack = '' } = error;
  if (error instanceof StalledError) return { kind: 'timed-out', name, message };
  const files = job.type === 'run' ? job.files : {};
  for (const [, file, line] of stack.matchAll(/[ (@](\/[\w./-]+\.ts):(\d+):\d+\)?$/gm)) {
    const source = Object.hasOwn(files, file!) ? files[file!]! : undefined;
    if (source === undefined) continue;
    const failure = failureFromError({ name, message, stack }, source);
    return { ...failure, file, line: Number(line), frame: codeFrame(source, Number(line)) };
  }
  return failureFromError({ name, message, stack }, '');
}
