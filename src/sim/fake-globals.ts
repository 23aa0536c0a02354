/** The clock and the random numbers that code gets in place of the real ones. */
interface FakeGlobals {
  /** Milliseconds. */
  now(): number;
  /** From 0 up to, but not including, 1. */
  random(): number;
}

const host = globalThis as unknown as Record<string, object | undefined>;

/**
 * Runs code with simulated `Date`, `performance.now` and `Math.random`. Nondeterministic code then diverges
 * between nodes in every run, and reproducibly for a given seed.
 */
export function withFakeGlobals<Result>({ now, random }: FakeGlobals, run: () => Result): Result {
  return withReplaced(
    [
      { target: host['Math'], property: 'random', value: random },
      { target: host['performance'], property: 'now', value: now },
      { target: globalThis, property: 'Date', value: dateAt(now) },
    ],
    run,
  );
}

const dateAt = (now: () => number): unknown =>
  new Proxy(host['Date'] as unknown as new (...values: unknown[]) => object, {
    get: (date, property) => (property === 'now' ? now : (Reflect.get(date, property) as unknown)),
    construct: (date, values: unknown[]) =>
      Reflect.construct(date, values.length === 0 ? [now()] : values) as object,
  });

interface Replacement {
  /** Undefined if the JavaScript runtime has no such object. */
  readonly target: object | undefined;
  readonly property: string;
  readonly value: unknown;
}

/** Replaces these properties while the code runs, and then restores them. */
export function withReplaced<Result>(replacements: readonly Replacement[], run: () => Result): Result {
  const restore = replacements.flatMap(({ target, property, value }) =>
    target ? [replace(target, property, value)] : [],
  );
  try {
    return run();
  } finally {
    for (const each of restore) each();
  }
}

/** @returns a function that restores the property */
function replace(target: object, property: string, value: unknown): () => void {
  const original = Object.getOwnPropertyDescriptor(target, property);
  Object.defineProperty(target, property, { value, configurable: true, writable: true });
  return () => {
    if (original) Object.defineProperty(target, property, original);
    else Reflect.deleteProperty(target, property);
  };
}
