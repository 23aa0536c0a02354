/** In milliseconds: how long a run can go without progress, and how long it can take in total. */
export type TimeLimits = Readonly<Record<'blocked' | 'total', number>>;

export interface Watchdog {
  /** Records a sign of progress. */
  heartbeat(): void;
  stop(): void;
}

const tickMs = 100;

/**
 * Calls `end` if a run is silent for too long, or takes too long in total. It counts timer ticks instead of
 * reading a clock, so time doesn't count while the machine is suspended or overloaded. Silence is measured
 * from the first heartbeat, because a busy machine can be slow to start the worker.
 *
 * @param passed the milliseconds that the run has used since the last tick, if the host can measure that
 */
export function startWatchdog(
  limits: TimeLimits,
  end: (reason: 'blocked' | 'overran') => void,
  passed: () => number | undefined = () => tickMs,
): Watchdog {
  let isAlive = false;
  let silent = 0;
  let total = 0;
  const timer = setInterval(() => {
    // If this thread was busy, the run's heartbeats are still waiting to be read, so a late tick can't count in full.
    const time = Math.min(passed() ?? tickMs, 2 * tickMs);
    if (isAlive) silent += time;
    total += time;
    if (silent > limits.blocked) end('blocked');
    else if (total > limits.total) end('overran');
  }, tickMs);
  return {
    heartbeat() {
      isAlive = true;
      silent = 0;
    },
    stop: () => clearInterval(timer),
  };
}
