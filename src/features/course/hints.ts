import { stagesOf, type Hint } from '../../grading/verdict/hint.ts';
import type { TestVerdict } from '../../grading/verdict/verdict.ts';

/**
 * Chooses the next hint: for the first test that has not passed and has a hint that is not shown yet.
 *
 * @param shown the test of each hint that is shown: a test with several hints may occur more than once
 * @param only a test whose hints are asked for
 * @returns the test's name, or undefined when there is no further hint
 */
export function nextHint(
  hints: Readonly<Record<string, Hint>>,
  tests: readonly TestVerdict[],
  shown: readonly string[],
  only?: string,
): string | undefined {
  const passed = new Set(tests.filter(({ state }) => state === 'passed').map(({ name }) => name));
  return Object.keys(hints).find(
    (name) =>
      (only ?? name) === name &&
      !passed.has(name) &&
      hintsShown(hints, name, shown).length < stagesOf(hints[name]!).length,
  );
}

/** The hints for a test that are shown. */
export const hintsShown = (
  hints: Readonly<Record<string, Hint>>,
  test: string,
  shown: readonly string[],
): readonly string[] => stagesOf(hints[test] ?? []).slice(0, shown.filter((name) => name === test).length);
