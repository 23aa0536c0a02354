import { hintLevelsOf, type Hint } from '../../grading/verdict/hint.ts';
import { correctClusterTest } from '../../grading/verdict/test-meta.ts';
import type { TestVerdict } from '../../grading/verdict/verdict.ts';

/**
 * Chooses the next hint: for the first test that hasn't passed and still has a hint to reveal.
 *
 * @param shown the test of each revealed hint; a test with several hints can occur more than once
 * @param only restricts the choice to this test
 * @returns the test's name, or undefined if there are no more hints
 */
export function testNameForNextHint(
  hints: Readonly<Record<string, Hint>>,
  tests: readonly TestVerdict[],
  shown: readonly string[],
  only?: string,
): string | undefined {
  const passed = new Set(tests.filter(({ state }) => state === 'passed').map(({ name }) => name));
  const failed = only ?? tests.find(({ state }) => state === 'failed')?.name;
  return Object.keys(hints).find(
    (name) =>
      (only ?? name) === name &&
      !passed.has(name) &&
      // This hint explains a failure, and doesn't help to find a hunt's bug.
      (name !== correctClusterTest.name || name === failed) &&
      revealedHintsForTest(hints, name, shown).length < hintLevelsOf(hints[name]!).length,
  );
}

/** The revealed hints for a test. */
export const revealedHintsForTest = (
  hints: Readonly<Record<string, Hint>>,
  test: string,
  shown: readonly string[],
): readonly string[] =>
  hintLevelsOf(hints[test] ?? []).slice(0, shown.filter((name) => name === test).length);
