import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import { aboutCharacter, findStrange } from './characters.ts';
import type { Guard } from './loop-guard.ts';
import { newer } from './restrict-globals.ts';
import { showBriefly } from './print.ts';
import { withPaths } from './script.ts';

/**
 * Code can throw anything: an object, a proxy, an error whose message is not a string. This returns an Error that
 * every reporter can read: name, message and stack are strings, and so are those of its causes.
 */
export function asError(thrown: unknown, guard?: Guard, verb = 'The code threw'): Error {
  try {
    if (thrown instanceof Error) return isPlain(thrown) ? thrown : copyOf(thrown, new Set());
  } catch {
    // It throws when it is read, so treat it like any other value.
  }
  const error = new Error(`${verb} ${showBriefly(thrown)}, which is not an Error.`);
  return Object.defineProperties(error, texts('Thrown value', guard?.stackOf(thrown) ?? ''));
}

/**
 * The same for an error that nobody has caught. If it rejected a promise, a sentence says so: the program may have
 * continued, and even returned the right value.
 */
export function asUncaught(reason: unknown, isPromise: boolean, guard: Guard): Error {
  if (!isPromise) return asError(reason, guard);
  const verb = 'Unhandled promise rejection with';
  const error = asError(reason, guard, verb);
  if (!(reason instanceof Error) || own.includes(error.name)) return error;
  const told = new Error(`${verb} ${error.name}: ${error.message}`);
  return Object.defineProperties(told, texts('Rejected promise', error.stack!));
}

/** Verdicts have their own sentences about these errors. */
const own = ['AssertionError', 'EndlessLoopError'];

/**
 * Reporters replace an AggregateError by its parts, of which there may be none, and call `toJSON`, which may throw.
 */
function isPlain(error: Error, above: readonly Error[] = []): boolean {
  const { name, message, stack, cause } = error;
  if (name === 'AssertionError') return true; // Vitest's own error, with the two compared values.
  return (
    [name, message, stack].every((part) => typeof part === 'string') &&
    withPaths(stack!) === stack &&
    !(error instanceof AggregateError || 'toJSON' in error || above.includes(error)) &&
    name !== 'InternalError' &&
    normalizeErrorMessage(message) === message &&
    unclear(error) === undefined &&
    (cause === undefined || (cause instanceof Error && isPlain(cause, [...above, error])))
  );
}

function copyOf(error: Error, above: Set<unknown>): Error {
  above.add(error);
  const { message, stack, cause } = error;
  // Firefox says so when it has run out of stack.
  const name = error.name === 'InternalError' ? 'RangeError' : error.name;
  const text = typeof message === 'string' ? normalizeErrorMessage(message) : showBriefly(message);
  const why = unclear({ name, message: text });
  const copy = new Error(why === undefined ? text : `${text}. ${why}`);
  if (cause instanceof Error && !above.has(cause)) copy.cause = copyOf(cause, above);
  else if (cause !== undefined && !above.has(cause)) copy.cause = asError(cause);
  return Object.defineProperties(
    copy,
    texts(typeof name === 'string' ? name : 'Error', typeof stack === 'string' ? stack : ''),
  );
}

const texts = (name: string, stack: string): PropertyDescriptorMap => ({
  name: { value: name, configurable: true, writable: true },
  stack: { value: withPaths(stack), configurable: true, writable: true },
});

/** Explains what the engine's own message omits. */
function unclear({ name, message }: Error): string | undefined {
  const [, missing = ''] = /^(\S+) is not (?:defined|a function)$/.exec(message) ?? [];
  if (newer.includes(missing))
    return 'It isn’t available in Node 20, the oldest version that this course supports.';
  // The name looks right, but one of its letters is a different character.
  const strange = name === 'ReferenceError' ? findStrange(missing) : undefined;
  return strange && aboutCharacter(strange.character);
}
