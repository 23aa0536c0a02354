import { differencesBetween, type Differences } from './differences.ts';

/** The differences that a failed equality assertion found. */
export interface AssertionDifferences extends Differences {
  /** The test's recorded steps and its custom message, if any: `expect(value, 'message')`. */
  readonly about?: string;
}

/** More steps would distract from the last ones, which matter most. */
const maxSteps = 8;

/**
 * Extracts the differences from a failed equality assertion. Returns undefined for other errors.
 *
 * @param steps sentences that describe what the test did before
 */
export function differencesFromAssertionError(
  error: Error,
  steps: readonly string[] = [],
): AssertionDifferences | undefined {
  if (!isAssertion(error)) return undefined;
  const [, about, match] =
    /^(?:([\s\S]+?): )?expected [\s\S]* to (deeply equal|strictly equal|match object|be [\s\S]*\/\/ Object\.is)/.exec(
      error.message,
    ) ?? [];
  if (match === undefined) return undefined;
  const { differences, more } = differencesBetween(error.expected, error.actual, {
    subset: match === 'match object',
  });
  if (differences.length === 0) return undefined;
  const sentences = [...steps.slice(-maxSteps), ...(about === undefined ? [] : [about])];
  return { ...(sentences.length > 0 && { about: sentences.join('.\n') }), differences, more };
}

/**
 * Whether an assertion has only a custom message, as from `expect.fail`, instead of a matcher's "expected …".
 */
export const hasCustomMessage = (error: Error): boolean =>
  error.name === 'AssertionError' && !/^(?:[\s\S]+?: )?expected /.test(error.message);

interface Assertion extends Error {
  readonly expected: unknown;
  readonly actual: unknown;
}

const isAssertion = (error: unknown): error is Assertion =>
  error instanceof Error && error.name === 'AssertionError' && 'actual' in error && 'expected' in error;
