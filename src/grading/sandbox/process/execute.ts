import type { Ending } from '../../verdict/test-events.ts';
import { startWatchdog, type TimeLimits } from '../watchdog.ts';
import type { Sandbox } from './sandbox.ts';

/**
 * Has a sandbox carry out one order. If that does not end as `completed`, end the sandbox: it may be busy forever.
 *
 * @param onMessage gets each message, and returns whether it was the last one
 */
export function carryOut(
  sandbox: Sandbox,
  order: unknown,
  limits: TimeLimits,
  onMessage: (message: unknown) => boolean,
): Promise<Ending> {
  return new Promise((resolve) => {
    const end = (ending: Ending) => {
      watchdog.stop();
      sandbox.listener = () => {};
      resolve(ending);
    };
    const watchdog = startWatchdog(limits, end, timeOf(sandbox));
    sandbox.listener = (message) => {
      if (message === undefined) return end('crashed');
      watchdog.heard();
      if (onMessage(message)) end('completed');
    };
    sandbox.send(order);
  });
}

/**
 * On a busy machine a process gets a part of each second. One that only waits uses nothing, and is ended all the same.
 *
 * @returns how much of a run's time has passed since the last call. It counts from the first one, because most orders of
 *   the labs are carried out before that.
 */
function timeOf(sandbox: Sandbox): () => number | undefined {
  let last: { readonly wall: number; readonly work: number } | undefined;
  return () => {
    const work = sandbox.workedMs();
    if (work === undefined) return undefined;
    const before = last;
    last = { wall: performance.now(), work };
    if (!before) return 0;
    const passed = last.wall - before.wall;
    return Math.min(passed, Math.max(work - before.work, passed / 8));
  };
}
