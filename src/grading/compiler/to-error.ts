import { normalizeErrorMessage } from '../../lib/text/normalize-js-errors.ts';
import { explainMisleadingCharacter, findMisleadingCharacter } from './misleading-characters.ts';
import type { LoopGuard } from './loop-guard.ts';
import { unsupportedBuiltIns } from './restrict-globals.ts';
import { inspectBriefly } from './inspect-value.ts';
import { restoreStackPaths } from './evaluate-script.ts';

/**
 * Code can throw anything: an object, a proxy, an error whose message is not a string. This returns an Error that
 * every reporter can read: name, message and stack are strings, and so are those of its causes.
 */
export function toError(thrown: unknown, guard?: LoopGuard, verb = 'The code threw'): Error {
  try {
    if (thrown instanceof Error) {
      restoreStackInPlace(thrown);
      return isReportable(thrown) ? thrown : copyError(thrown, new Set());
    }
  } catch {
    // It throws when it is read, so treat it like any other value.
  }
  const error = new Error(`${verb} ${inspectBriefly(thrown)}, which is not an Error.`);
  return Object.defineProperties(error, errorProperties('Thrown value', guard?.stackOf(thrown) ?? ''));
}

/**
 * In WebKit, nearly every stack has URLs to replace. A copy would lose the error's class, by which Vitest recognizes a
 * skipped test.
 */
function restoreStackInPlace(error: Error): void {
  const { stack } = error;
  if (typeof stack !== 'string') return;
  const value = restoreStackPaths(stack);
  if (value !== stack) Reflect.defineProperty(error, 'stack', { value, configurable: true, writable: true });
}

/**
 * Like `toError`, for an uncaught error. The message says so if it was an unhandled rejection, because the
 * program might have continued and even returned the right value.
 */
export function toUncaughtError(reason: unknown, isPromise: boolean, guard: LoopGuard): Error {
  if (!isPromise) return toError(reason, guard);
  const verb = 'Unhandled promise rejection with';
  const error = toError(reason, guard, verb);
  if (!(reason instanceof Error) || specialErrorNames.includes(error.name)) return error;
  const wrapped = new Error(`${verb} ${error.name}: ${error.message}`);
  return Object.defineProperties(wrapped, errorProperties('Rejected promise', error.stack!));
}

/** Errors for which the verdict has its own message. */
const specialErrorNames = ['AssertionError', 'EndlessLoopError'];

/**
 * Whether an error can be reported unchanged. Reporters replace an AggregateError with its possibly empty
 * list of errors, and call `toJSON`, which can throw.
 */
function isReportable(error: Error, ancestors: readonly Error[] = []): boolean {
  const { name, message, stack, cause } = error;
  if (name === 'AssertionError') return true; // Vitest's own error, with the two compared values.
  return (
    [name, message, stack].every((part) => typeof part === 'string') &&
    restoreStackPaths(stack!) === stack &&
    !(error instanceof AggregateError || 'toJSON' in error || ancestors.includes(error)) &&
    name !== 'InternalError' &&
    normalizeErrorMessage(message) === message &&
    extraExplanation(error) === undefined &&
    (cause === undefined || (cause instanceof Error && isReportable(cause, [...ancestors, error])))
  );
}

function copyError(error: Error, ancestors: Set<unknown>): Error {
  ancestors.add(error);
  const { message, stack, cause } = error;
  // Firefox's name for a stack overflow.
  const name = error.name === 'InternalError' ? 'RangeError' : error.name;
  const text = typeof message === 'string' ? normalizeErrorMessage(message) : inspectBriefly(message);
  const explanation = extraExplanation({ name, message: text });
  const copy = new Error(explanation === undefined ? text : `${text}. ${explanation}`);
  if (cause instanceof Error && !ancestors.has(cause)) copy.cause = copyError(cause, ancestors);
  else if (cause !== undefined && !ancestors.has(cause)) copy.cause = toError(cause);
  return Object.defineProperties(
    copy,
    errorProperties(typeof name === 'string' ? name : 'Error', typeof stack === 'string' ? stack : ''),
  );
}

const errorProperties = (name: string, stack: string): PropertyDescriptorMap => ({
  name: { value: name, configurable: true, writable: true },
  stack: { value: restoreStackPaths(stack), configurable: true, writable: true },
});

/** An explanation to append where the engine's own message is confusing. */
function extraExplanation({ name, message }: Error): string | undefined {
  const [, missing = ''] = /^(\S+) is not (?:defined|a function)$/.exec(message) ?? [];
  if (unsupportedBuiltIns.includes(missing))
    return 'It isn’t available in Node 20, the oldest version that this course supports.';
  // The name looks right, but one of its letters is a different character.
  const misleading = name === 'ReferenceError' ? findMisleadingCharacter(missing) : undefined;
  return misleading && explainMisleadingCharacter(misleading.character);
}
