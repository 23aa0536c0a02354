/** In milliseconds: without a sign of progress, and as a whole. */
export type TimeLimits = Readonly<Record<'blocked' | 'total', number>>;

export interface Watchdog {
  /** The run has shown a sign of progress. */
  heard(): void;
  stop(): void;
}

const tick = 100;

/**
 * Stops a run that is silent for too long, or takes too long as a whole. It counts its own ticks instead of reading a
 * clock: while the machine sleeps, or is too busy for the watchdog, no time passes for the run either. Silence is
 * measured from the first sign of progress, because before that a busy machine is still starting the worker.
 *
 * @param passed how many milliseconds of its time the run has used since the last tick, if the host knows
 */
export function startWatchdog(
  limits: TimeLimits,
  end: (why: 'blocked' | 'overran') => void,
  passed: () => number | undefined = () => tick,
): Watchdog {
  let isAlive = false;
  let silent = 0;
  let total = 0;
  const timer = setInterval(() => {
    const time = passed() ?? tick;
    if (isAlive) silent += time;
    total += time;
    if (silent > limits.blocked) end('blocked');
    else if (total > limits.total) end('overran');
  }, tick);
  return {
    heard() {
      isAlive = true;
      silent = 0;
    },
    stop: () => clearInterval(timer),
  };
}
