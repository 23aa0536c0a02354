import { differencesBetween, type Differences } from './differences.ts';

/** Extracts the differences from a failed equality assertion. Returns undefined for other errors. */
export function differencesFromAssertionError(error: Error): Differences | undefined {
  if (!isAssertion(error)) return undefined;
  const [, match] =
    /expected [\s\S]* to (deeply equal|strictly equal|match object|be [\s\S]*\/\/ Object\.is)/.exec(
      error.message,
    ) ?? [];
  if (match === undefined) return undefined;
  const found = differencesBetween(error.expected, error.actual, { subset: match === 'match object' });
  return found.differences.length === 0 ? undefined : found;
}

/**
 * Splits an assertion's message into what the test's author wrote and what Vitest's matcher added. `expect.fail(own)`
 * has only the former, and `expect(value, own)` has both.
 */
export function splitAssertionMessage(message: string): {
  readonly custom?: string;
  readonly matcher?: string;
} {
  const [isMatcher, custom, matcher] =
    /^(?:([\s\S]+?): )??((?:expected |promise (?:resolved|rejected) )[\s\S]*)$/.exec(message) ?? [];
  if (isMatcher === undefined) return { custom: message };
  return { ...(custom !== undefined && { custom }), matcher: matcher! };
}

interface Assertion extends Error {
  readonly expected: unknown;
  readonly actual: unknown;
}

const isAssertion = (error: unknown): error is Assertion =>
  error instanceof Error && error.name === 'AssertionError' && 'actual' in error && 'expected' in error;
