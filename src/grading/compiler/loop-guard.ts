/**
 * The functions that instrumented code calls: `loop` in every iteration, `enter` and `at` where a function written by
 * the learner begins and returns.
 *
 * The event loop of a thread cannot interrupt its own endless loop. So the guard throws inside the loop: the loop
 * fails one test, and the rest of the suite continues.
 */
export class EndlessLoopError extends RangeError {
  override readonly name = 'EndlessLoopError';
}

export interface Guard {
  loop(line: number): void;
  /** @param line the line on which the function begins */
  enter(line: number): void;
  /** @param line the line of the `return` @param of the name of its function, if it has one */
  at(line: number, of?: string): void;
  /** Records where a value was thrown; an Error knows that by itself. */
  threw<Value>(value: Value): Value;
  /**
   * A suite that calls the learner's code many times in one turn calls this before each: every call gets its own time
   * limit.
   */
  turn(): void;
  /** How often `turn` was called: a test that waits makes no progress. */
  readonly turns: number;
  /** Starts a new test, and forgets the previous one. */
  begin(): void;
  /** The line of the loop that ran over the limit since `begin`. */
  readonly endlessLine: number | undefined;
  /**
   * The line that caused a wrong result: the only `return` that was reached in the only function of the learner's
   * that ran, or else the beginning of that function. Undefined if several functions ran, because any of them may be
   * wrong.
   */
  readonly suspectLine: number | undefined;
  /** The line of the only `return` that a function has reached since `turn`: its answer came from there. */
  answeredOn(name: string): number | undefined;
  /** The line of the last `return` that was reached since `turn`. */
  readonly lastReturn: number | undefined;
  /** Where a value that is not an Error was last thrown. */
  stackOf(thrown: unknown): string | undefined;
  /** Ends the guard's own timer: a thread that grades a thousand answers would keep a thousand of them. */
  stop(): void;
}

/** One line, or more than one. */
type Seen = number | 'several' | undefined;

const joined = (seen: Seen, line: number): Seen => (seen === undefined || seen === line ? line : 'several');

const CHECK_EVERY = 16;
interface GuardOptions {
  /** The limit for a turn with fewer iterations, in milliseconds: a slow machine needs long for little work. */
  readonly patienceMs?: number;
  /** No correct loop has as many iterations in one turn, while an endless one soon does. */
  readonly many?: number;
  /** How long the processor has worked for this run, in milliseconds. A browser does not report it, so the clock is used there. */
  readonly workedMs?: () => number;
  /** Whether a debugger can pause the thread. Then a long gap between two iterations doesn't count as running time. */
  readonly ignoresPauses?: boolean;
}

/** A longer gap, in milliseconds, is taken for a pause at a breakpoint. */
const SHORTEST_PAUSE = 100;

/** A clock that counts a pause as 1 ms, so that a loop with slow iterations still reaches the limit in the end. */
function withoutPauses(clock: () => number): () => number {
  let last = clock();
  let elapsed = 0;
  return () => {
    const time = clock();
    elapsed += time - last > SHORTEST_PAUSE ? 1 : time - last;
    last = time;
    return elapsed;
  };
}

export function createGuard(
  limitMs: number,
  { patienceMs = limitMs, many = 50_000_000, workedMs, ignoresPauses = false }: GuardOptions = {},
): Guard {
  // Save the function now: a suite may install fake timers, but the guard must measure real time.
  const clock = performance.now.bind(performance);
  const now = ignoresPauses ? withoutPauses(clock) : clock;
  const checkEvery = ignoresPauses ? 1 : CHECK_EVERY;
  const worked = workedMs ?? now;
  let turns = 0;
  let turnStarted = now();
  let workedBefore = worked();
  let calls = 0;
  let callsBefore = 0;
  let endlessLine: number | undefined;
  let entered: Seen;
  let returned: Seen;
  let lastReturn: number | undefined;
  const answers = new Map<string, Seen>();
  const places = new WeakMap<object, string | undefined>();
  let last: { readonly value: unknown; readonly stack: string | undefined } | undefined;
  const begin = () => {
    turnStarted = now();
    callsBefore = calls;
  };
  let workedAt = turnStarted;
  const beginTurn = () => {
    begin();
    // Asking before each of a suite's short tests took 4 % of the time of grading.
    if (turnStarted - workedAt < 5) return;
    workedBefore = worked();
    workedAt = turnStarted;
  };
  const forget = () => {
    entered = returned = lastReturn = undefined;
    answers.clear();
  };
  const stop = clearInterval;
  const timer = setInterval(beginTurn, 25);
  if (typeof timer === 'object') (timer as { unref(): void }).unref();

  return {
    loop(line) {
      // After the first time, every further loop throws as well: `while (true) try { for (;;) {} } catch {}` must
      // also end.
      if (endlessLine === undefined) {
        if (++calls % checkEvery !== 0) return;
        const ms = now() - turnStarted;
        if (ms <= limitMs || (ms <= patienceMs && calls - callsBefore < many)) return;
        // On a busy machine the clock runs on while the loop waits for its turn on the processor.
        if (worked() - workedBefore <= limitMs) return;
        endlessLine = line;
      }
      throw new EndlessLoopError(endlessLoopMessage(endlessLine, limitMs));
    },
    enter(line) {
      entered = joined(entered, line);
    },
    at(line, of = '') {
      lastReturn = line;
      returned = joined(returned, line);
      answers.set(of, joined(answers.get(of), line));
    },
    get lastReturn() {
      return lastReturn;
    },
    answeredOn(name) {
      const line = answers.get(name);
      return typeof line === 'number' ? line : undefined;
    },
    threw(value) {
      if (isError(value)) return value;
      const { stack } = new Error();
      if (isObject(value)) places.set(value, stack);
      else last = { value, stack };
      return value;
    },
    stackOf(value) {
      if (isObject(value)) return places.get(value);
      return last && Object.is(last.value, value) ? last.stack : undefined;
    },
    turn() {
      turns++;
      begin();
      forget();
    },
    begin() {
      beginTurn();
      endlessLine = undefined;
      forget();
    },
    get turns() {
      return turns;
    },
    get endlessLine() {
      return endlessLine;
    },
    get suspectLine() {
      if (entered === undefined || entered === 'several') return undefined;
      return typeof returned === 'number' ? returned : entered;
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
export const elsewhere = 0;

export const endlessLoopMessage = (line: number, limitMs: number) =>
  `${line === elsewhere ? 'A loop in another file, which this one imports,' : `The loop on line ${line}`} ran for more than ${seconds(limitMs)} without finishing.`;

export const seconds = (ms: number) => (ms === 1000 ? '1 second' : `${ms / 1000} seconds`);
