/**
 * Runtime support for instrumented code, which calls `start` before each loop, and `loop` in every iteration.
 *
 * A thread can't interrupt its own infinite loop, so the guard throws from inside the loop. That fails the
 * test instead of hanging the worker. Each execution of a loop has its own time limit, so a suite can call the solution
 * as often as it likes. The limit restarts with each "turn", a stretch of code that runs without yielding to the event
 * loop.
 */
export class EndlessLoopError extends RangeError {
  override readonly name = 'EndlessLoopError';
}

/** The guard's measurements at one moment. Times are in milliseconds. */
interface Reading {
  readonly time: number;
  readonly cpuTime: number;
  /** Of all loops together. */
  readonly iterations: number;
  /** The time so far in which only the suite ran. */
  readonly suiteTime: number;
}

/** Receives the first reading after a loop has started. Taking one for every loop would be too slow. */
export interface LoopStart {
  reading?: Reading;
}

export interface LoopGuard {
  start(): LoopStart;
  loop(line: number, start: LoopStart): void;
  /** Records where a value was thrown, unless it's an Error, which has its own stack trace. */
  threw<Value>(value: Value): Value;
  /** Reports that the suite or the grader is running: in each iteration of its loops, and before it calls the solution. */
  reportProgress(): void;
  /** How often `reportProgress` has been called. */
  readonly progressCount: number;
  /** Resets all state for a new test. */
  reset(): void;
  /** The line of the loop that ran over the limit since `reset`. */
  readonly endlessLine: number | undefined;
  /** Where a value that is not an Error was last thrown. */
  stackOf(thrown: unknown): string | undefined;
  /** Clears the guard's timer, which would otherwise leak in a thread that grades many solutions. */
  stop(): void;
}

const CHECK_EVERY = 16;

/** Up to this many iterations, a loop isn't charged for the suite's callbacks. An endless loop of such calls must end too. */
const FEW_ITERATIONS = 2_000;

export const HEARTBEAT_MS = 200;

interface GuardOptions {
  /**
   * A longer limit in milliseconds for a loop with few iterations, which can be a correct one on a slow
   * machine.
   */
  readonly fewIterationsLimitMs?: number;
  /**
   * The number of iterations that no correct loop reaches. Beyond it, `fewIterationsLimitMs` doesn't
   * apply.
   */
  readonly maxIterations?: number;
  /**
   * The CPU time used so far, in milliseconds. Browsers don't report it, so the default is wall-clock time.
   */
  readonly cpuTimeMs?: () => number;
  /** Whether a debugger can pause the thread. Then a long gap between two iterations doesn't count as running time. */
  readonly ignoresPauses?: boolean;
  /** Tells the watchdog that a thread that doesn't yield is busy with the suite, or with a loop that the guard will stop. */
  readonly heartbeat?: () => void;
}

/** A longer gap, in milliseconds, is taken for a pause at a breakpoint. */
const MIN_PAUSE_MS = 100;

/** A clock that counts a pause as 1 ms, so that a loop with slow iterations still reaches the limit in the end. */
function withoutPauses(clock: () => number): () => number {
  let last = clock();
  let elapsed = 0;
  return () => {
    const time = clock();
    elapsed += time - last > MIN_PAUSE_MS ? 1 : time - last;
    last = time;
    return elapsed;
  };
}

export function createLoopGuard(
  limitMs: number,
  {
    fewIterationsLimitMs = limitMs,
    maxIterations = 50_000_000,
    cpuTimeMs,
    ignoresPauses = false,
    heartbeat,
  }: GuardOptions = {},
): LoopGuard {
  // Save the function now: a suite may install fake timers, but the guard must measure real time.
  const clock = performance.now.bind(performance);
  const now = ignoresPauses ? withoutPauses(clock) : clock;
  const checkEvery = ignoresPauses ? 1 : CHECK_EVERY;
  let iterations = 0;
  let iterationsUntilReading = 1;
  let suiteTime = 0;
  let progressCount = 0;
  let progressAt = now();
  let iterationsAtProgress = 0;
  let heartbeatAt = progressAt;
  let cpuTimeReadAt = progressAt;
  let latest: Reading = { time: progressAt, cpuTime: cpuTimeMs?.() ?? progressAt, iterations, suiteTime };
  let turnStart = latest;
  let nextStart: LoopStart = {};
  let endlessLine: number | undefined;
  const throwStacks = new WeakMap<object, string | undefined>();
  let lastThrownPrimitive: { readonly value: unknown; readonly stack: string | undefined } | undefined;

  function read(): Reading {
    const time = now();
    // Reading the CPU time before every short test took 4% of the grading time.
    const isRecent = time - cpuTimeReadAt < 5;
    if (!isRecent) cpuTimeReadAt = time;
    const cpuTime = !cpuTimeMs ? time : isRecent ? latest.cpuTime : cpuTimeMs();
    return (latest = { time, cpuTime, iterations, suiteTime });
  }

  function sendHeartbeat(time: number): void {
    if (time - heartbeatAt < HEARTBEAT_MS) return;
    heartbeatAt = time;
    heartbeat?.();
  }

  function isOverLimit(loopStart: Reading): boolean {
    const since = loopStart.time > turnStart.time ? loopStart : turnStart;
    if (latest.time - since.time <= limitMs) return false;
    sendHeartbeat(latest.time);
    const count = latest.iterations - since.iterations;
    const excused = count <= FEW_ITERATIONS ? latest.suiteTime - since.suiteTime : 0;
    // On a busy machine, wall-clock time passes while the thread isn't scheduled.
    const used = Math.min(latest.time - since.time, latest.cpuTime - since.cpuTime);
    return used - excused > (count < maxIterations ? fewIterationsLimitMs : limitMs);
  }

  const beginTurn = () => void (turnStart = read());
  const stop = clearInterval;
  const timer = setInterval(beginTurn, 25);
  if (typeof timer === 'object') (timer as { unref(): void }).unref();

  return {
    start: () => nextStart,
    loop(line, start) {
      // After the first time, every further loop throws as well: `while (true) try { for (;;) {} } catch {}` must
      // also end.
      if (endlessLine === undefined) {
        iterations++;
        if (--iterationsUntilReading === 0) {
          iterationsUntilReading = checkEvery;
          nextStart.reading = read();
          nextStart = {};
        }
        if (!start.reading || !isOverLimit(start.reading)) return;
        endlessLine = line;
      }
      throw new EndlessLoopError(endlessLoopMessage(endlessLine, limitMs));
    },
    threw(value) {
      if (isError(value)) return value;
      const { stack } = new Error();
      if (isObject(value)) throwStacks.set(value, stack);
      else lastThrownPrimitive = { value, stack };
      return value;
    },
    stackOf(value) {
      if (isObject(value)) return throwStacks.get(value);
      return lastThrownPrimitive && Object.is(lastThrownPrimitive.value, value)
        ? lastThrownPrimitive.stack
        : undefined;
    },
    reportProgress() {
      const time = now();
      if (iterations === iterationsAtProgress) suiteTime += time - progressAt;
      progressCount++;
      progressAt = time;
      iterationsAtProgress = iterations;
      // If the next loop's iterations are slow, its limit must not begin only after many of them.
      iterationsUntilReading = 1;
      sendHeartbeat(time);
    },
    reset() {
      beginTurn();
      iterationsUntilReading = 1;
      endlessLine = undefined;
    },
    get progressCount() {
      return progressCount;
    },
    get endlessLine() {
      return endlessLine;
    },
    stop: () => stop(timer),
  };
}

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function';

function isError(value: unknown): boolean {
  try {
    return value instanceof Error;
  } catch {
    return false; // a proxy that cannot be read
  }
}

/** The line number for loops in files whose lines are not reported. */
export const unreportedLineNumber = 0;

export const endlessLoopMessage = (line: number, limitMs: number) =>
  `${line === unreportedLineNumber ? 'A loop in another file, which this one imports,' : `The loop on line ${line}`} ran for more than ${formatSeconds(limitMs)} without finishing.`;

export const formatSeconds = (ms: number) => (ms === 1000 ? '1 second' : `${ms / 1000} seconds`);
