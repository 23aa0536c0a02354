import { withPaths } from '../compiler/script.ts';
import { answerLine } from './answer-file.ts';

/** What an answer has used that is not among its arguments, and the line on which it did so. */
export interface Drawn {
  /** Such as `Math.random()`. */
  readonly what: string;
  readonly line: number;
}

const { defineProperty } = Object;

/** The host's own functions: a thread that grades one answer after another must not wrap what it has wrapped. */
const { setTimeout, setInterval, clearTimeout, clearInterval, Date, crypto, performance } = globalThis;
type Functions = Record<string, (...given: unknown[]) => unknown>;
const sources = (
  [
    [Math, 'random', 'Math.random()'],
    [Date, 'now', 'Date.now()'],
    [performance, 'now', 'performance.now()'],
    [crypto, 'getRandomValues', 'crypto.getRandomValues()'],
  ] as const
).map(([holder, name, what]) => ({
  holder,
  name,
  what,
  original: (holder as unknown as Functions)[name]!,
}));

/**
 * Notices what an answer takes from outside: the time, random numbers, and timers, which outlive the test that has set
 * them. Suites and libraries use them, too, so only calls from the answer's own lines count.
 */
export function watchOutside() {
  const timers = new Map<unknown, Drawn>();
  let drawn: Drawn | undefined;

  const callOf = (what: string): Drawn | undefined => {
    const line = answerLine(withPaths(new Error().stack ?? ''));
    return line === undefined ? undefined : { what, line };
  };
  for (const { holder, name, what, original } of sources) {
    const value = (...given: unknown[]) => {
      drawn ??= callOf(what);
      return Reflect.apply(original, holder, given);
    };
    defineProperty(holder, name, { value, configurable: true, writable: true });
  }
  globalThis.Date = new Proxy(Date, {
    construct(target, given, self) {
      if (given.length === 0) drawn ??= callOf('new Date()');
      return Reflect.construct(target, given, self) as object;
    },
  });

  const schedule = (original: typeof setTimeout, what: string, once: boolean) =>
    ((callback: (...given: unknown[]) => void, ms?: number, ...given: unknown[]) => {
      const id: unknown = original(() => {
        if (once) timers.delete(id);
        callback(...given);
      }, ms);
      // Without a delay, it fires before the verdict.
      const call = ms ? callOf(what) : undefined;
      if (call) timers.set(id, call);
      return id;
    }) as typeof setTimeout;
  const cancel = (original: (id: never) => void) => (id: unknown) => {
    timers.delete(id);
    original(id as never);
  };
  Object.assign(globalThis, {
    setTimeout: schedule(setTimeout, 'setTimeout', true),
    setInterval: schedule(setInterval as typeof setTimeout, 'setInterval', false),
    clearTimeout: cancel(clearTimeout),
    clearInterval: cancel(clearInterval),
  });

  return {
    begin() {
      drawn = undefined;
    },
    get drawn() {
      return drawn;
    },
    /** Ends the timers that still run, so that no later test is blamed for them. @returns the first one */
    endTimers(): Drawn | undefined {
      const [first] = timers.values();
      for (const id of timers.keys()) clearTimeout(id as number);
      timers.clear();
      return first;
    },
  };
}
