import { withReplaced } from '../../sim/index.ts';

/** Thrown when a function that must be deterministic reads a clock or a random number. */
export class NotDeterministic extends Error {
  override readonly name = 'NotDeterministic';
}

const globals = globalThis as unknown as Record<string, object | undefined>;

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
 * @param functionName the function's name for the error message, such as `decide`
 * @param advice what its author can do instead, for the error message
 * @throws NotDeterministic if the function reads the time or a random number. The message names the call
 */
export function runDeterministic<Result>(
  functionName: string,
  run: () => Result,
  advice = 'pass the value in with the command',
): Result {
  const forbid = (call: string) => () => {
    throw new NotDeterministic(
      `${functionName} called ${call}. A replay would get a different value and produce a different result: ${advice}.`,
    );
  };
  return withReplaced(
    [
      ...sources.map(([name, property]) => ({
        target: globals[name],
        property,
        value: forbid(`${name}.${property}`),
      })),
      { target: globalThis, property: 'Date', value: guardedDate(forbid) },
    ],
    run,
  );
}

function guardedDate(forbid: (call: string) => () => never): unknown {
  const RealDate = globals['Date'] as unknown as typeof globalThis.Date;
  return new Proxy(RealDate, {
    get: (date, property) =>
      property === 'now' ? forbid('Date.now') : (Reflect.get(date, property) as unknown),
    apply: forbid('Date'),
    construct: (date, args: unknown[]) =>
      args.length === 0 ? forbid('new Date()')() : (Reflect.construct(date, args) as object),
  });
}
