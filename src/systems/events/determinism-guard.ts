import { withReplaced } from '../../sim/index.ts';

/** Thrown when a function that must be deterministic reads a clock or a random number. */
export class NotDeterministic extends Error {
  override readonly name = 'NotDeterministic';
}

const host = globalThis as unknown as Record<string, object | undefined>;

/**
 * Functions that read a clock or a random number. `Date` is handled below, because `new Date(0)` reads no clock. `Intl`
 * and `Temporal` can also read the clock, but are not covered.
 */
const sources = [
  ['Math', 'random'],
  ['performance', 'now'],
  ['crypto', 'randomUUID'],
  ['crypto', 'getRandomValues'],
] as const;

/**
 * Runs a function that must be deterministic, without access to a clock or to random numbers.
 *
 * @param who the name of the function, for the error message: `decide`
 * @param instead what its author can do, for the error message
 * @throws NotDeterministic when the function reads the time or a random number. The message names the call
 */
export function sealed<Result>(
  who: string,
  run: () => Result,
  instead = 'pass the value in with the command',
): Result {
  const refuse = (asked: string) => () => {
    throw new NotDeterministic(
      `${who} called ${asked}. A replay would get a different value and produce a different result: ${instead}.`,
    );
  };
  return withReplaced(
    [
      ...sources.map(([name, property]) => ({
        holder: host[name],
        property,
        value: refuse(`${name}.${property}`),
      })),
      { holder: globalThis, property: 'Date', value: withoutNow(refuse) },
    ],
    run,
  );
}

function withoutNow(refuse: (asked: string) => () => never): unknown {
  const withNow = host['Date'] as unknown as typeof globalThis.Date;
  return new Proxy(withNow, {
    get: (date, property) =>
      property === 'now' ? refuse('Date.now') : (Reflect.get(date, property) as unknown),
    apply: refuse('Date'),
    construct: (date, values: unknown[]) =>
      values.length === 0 ? refuse('new Date()')() : (Reflect.construct(date, values) as object),
  });
}

/** Freezes plain data and everything in it. A function that changes what it was given then throws. */
export function freeze<Data>(data: Data): Data {
  if (typeof data !== 'object' || data === null || Object.isFrozen(data)) return data;
  Object.freeze(data);
  Object.values(data).forEach(freeze);
  return data;
}
