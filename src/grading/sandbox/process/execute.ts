import type { RunEnding } from '../../verdict/test-events.ts';
import { startWatchdog, type TimeLimits } from '../watchdog.ts';
import type { Sandbox } from './sandbox.ts';

/**
 * Runs one job in a sandbox, with time limits. Unless the result is `completed`, the caller must end the
 * sandbox, which might be stuck.
 *
 * @param onMessage receives each message, and returns whether it was the last one
 */
export function executeInSandbox(
  sandbox: Sandbox,
  job: unknown,
  limits: TimeLimits,
  onMessage: (message: unknown) => boolean,
): Promise<RunEnding> {
  return new Promise((resolve) => {
    const end = (ending: RunEnding) => {
      watchdog.stop();
      sandbox.listener = () => {};
      resolve(ending);
    };
    const watchdog = startWatchdog(limits, end, createTimeMeter(sandbox));
    sandbox.listener = (message) => {
      if (message === undefined) return end(sandbox.isOutOfMemory ? 'out-of-memory' : 'crashed');
      watchdog.heartbeat();
      if (onMessage(message)) end('completed');
    };
    sandbox.send(job);
  });
}

/**
 * Charges a run for its CPU time, so that a busy machine doesn't cause timeouts. An idle process is
 * charged an eighth of the wall-clock time, so that it also times out.
 *
 * @returns a function that gives the milliseconds used since its last call. Its first call returns 0: most of
 * the labs' jobs finish before then, so no measurement is taken up front.
 */
function createTimeMeter(sandbox: Sandbox): () => number | undefined {
  let last: { readonly wallTimeMs: number; readonly cpuTimeMs: number } | undefined;
  return () => {
    const usage = sandbox.usage();
    if (usage === undefined) return undefined;
    const { cpuTimeMs, isIdle } = usage;
    const before = last;
    last = { wallTimeMs: performance.now(), cpuTimeMs };
    if (!before) return 0;
    const passed = last.wallTimeMs - before.wallTimeMs;
    return Math.min(passed, Math.max(cpuTimeMs - before.cpuTimeMs, isIdle ? passed / 8 : 0));
  };
}
