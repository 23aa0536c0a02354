import { readTrace } from '../../../sim/trace/read.ts';
import { failureFrom } from '../../verdict/build-verdict.ts';
import { limits } from '../../verdict/limits.ts';
import { unfinished } from '../../verdict/unfinished.ts';
import { codeFrame } from '../../compiler/code-frame.ts';
import { confine } from '../../compiler/restrict-globals.ts';
import { createGuard, type Guard } from '../../compiler/loop-guard.ts';
import type { CompiledJob, Port, WorkerFailure, WorkerMessage } from '../protocol.ts';
import type { CompiledProgram } from '../../compiler/program.ts';
import { asError, asUncaught } from '../../compiler/to-error.ts';
import { onUncaught } from '../../compiler/uncaught.ts';
import { installConsole } from './console.ts';
import { asModule, createModules, type Builtins } from './modules.ts';

export type Say = (message: WorkerMessage) => void;
export type Grade = (
  order: Extract<CompiledJob, { do: 'grade' }>,
  say: Say,
  guard: Guard,
  builtins: Builtins,
) => Promise<void>;

/** Runs one order. Every run gets a new worker. @param workedMs see `createGuard` */
export async function serve(
  port: Port,
  order: CompiledJob,
  given: Builtins = {},
  grade?: Grade,
  workedMs?: () => number,
): Promise<void> {
  // Bind it before any learner's code runs, so that replacing MessagePort.prototype.postMessage later has no effect.
  const say: Say = port.postMessage.bind(port);
  const builtins = {
    '#course/unfinished': () => asModule({ unfinished }),
    '#course/page': () =>
      asModule({ tell: (value: unknown) => say({ say: 'told', value: withShortTrace(value) }) }),
    ...given,
  };
  const every = setInterval;
  say({ say: 'alive' });
  const { clearInterval: stop } = globalThis;
  const alive = every(() => say({ say: 'alive' }), 200);
  confine(globalThis);
  const guard = createGuard(limits.loop, {
    patienceMs: limits.slowLoop,
    workedMs,
    ignoresPauses: order.isDebugging,
  });
  const output = installConsole({
    write: (entries, dropped) => say({ say: 'console', entries, dropped }),
    draw: (trace) => say({ say: 'trace', trace }),
    clear: () => say({ say: 'cleared' }),
  });
  const startedAt = performance.now();
  try {
    if (order.do === 'run') await runProgram(order.program, guard, builtins);
    else await grade!(order, (message) => (output.flush(), say(message)), guard, builtins);
    output.flush();
    say({ say: 'finished', ms: performance.now() - startedAt });
  } catch (error) {
    output.flush();
    say({ say: 'failed', failure: workerFailure(asError(error, guard), order) });
  } finally {
    stop(alive);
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

async function runProgram(program: CompiledProgram, guard: Guard, builtins: Builtins): Promise<void> {
  // A built-in may throw deep inside its own calls: ten frames, V8’s default, would not include the program’s line.
  Error.stackTraceLimit = 50;
  const modules = createModules(program, builtins, guard);
  const timers = trackTimers();
  const crash = uncaught(guard);
  await Promise.race([modules.load(program.entry).then(timers.settled), timers.stalled, crash]);
}

/**
 * A program has ended when its modules have run and no timer is left. It has stalled when its modules have not
 * finished, but no timer is left: the top level awaits a promise that nothing will settle.
 */
function trackTimers() {
  const { setTimeout: later, setInterval: every, clearTimeout: cancel } = globalThis;
  const pending = new Set<unknown>();
  let whenIdle: (() => void) | undefined;
  const idle = () => {
    // Wait for two turns: an unhandled rejection is reported in its own turn.
    if (pending.size === 0) later(() => later(() => pending.size === 0 && whenIdle?.(), 0), 0);
  };
  const track =
    (schedule: typeof later, once: boolean) =>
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
    cancel(id as number);
    if (pending.delete(id)) idle();
  };
  Object.assign(globalThis, {
    setTimeout: track(later, true),
    setInterval: track(every as typeof later, false),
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
      every(() => {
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

function uncaught(guard: Guard): Promise<never> {
  return new Promise((_, reject) => {
    onUncaught((reason, isPromise) => reject(asUncaught(reason, isPromise, guard)));
  });
}

function workerFailure(error: Error, order: CompiledJob): WorkerFailure {
  const { name, message, stack = '' } = error;
  if (error instanceof StalledError) return { kind: 'timed-out', name, message };
  const files = order.do === 'run' ? order.files : {};
  for (const [, file, line] of stack.matchAll(/[ (@](\/[\w./-]+\.ts):(\d+):\d+\)?$/gm)) {
    const source = Object.hasOwn(files, file!) ? files[file!]! : undefined;
    if (source === undefined) continue;
    const failure = failureFrom({ name, message, stack }, source);
    return { ...failure, file, line: Number(line), frame: codeFrame(source, Number(line)) };
  }
  return failureFrom({ name, message, stack }, '');
}
