import { didSolutionRun, type Hint } from '../../grading/verdict/hint.ts';
import type { RevealedHints } from '../../grading/cli/format-scoreboard.ts';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { revealedHintsForTest, testNameForNextHint } from '../exercise/hints.ts';

const hintsPath = (root: string) => `${root}/.lockstep/hints.json`;

/** For each exercise, the test name of each revealed hint, as `testNameForNextHint` expects them. */
const readRevealed = (root: string): Record<ExerciseId, readonly string[]> =>
  JSON.parse(readCached(hintsPath(root)) ?? '{}');

export function forgetRevealedHints(root: string, id: ExerciseId): void {
  const { [id]: forgotten, ...others } = readRevealed(root);
  if (forgotten) writeCached(hintsPath(root), JSON.stringify(others));
}

/**
 * The hints revealed in the terminal so far, for the first failed test, or else for those that are still to do.
 * They're stored in `.lockstep/hints.json`.
 *
 * @param revealNext whether to reveal one more hint first
 */
export function loadRevealedHints(
  root: string,
  verdict: Verdict,
  hints: Readonly<Record<string, Hint>>,
  revealNext = false,
): RevealedHints {
  if (verdict.interruption && verdict.outcome !== 'failed')
    return revealNext ? { unavailableReason: 'No test has failed, so there’s no hint to show.' } : {};
  // An exercise that was solved before its suite got stricter still has hints for the new tests.
  if (verdict.outcome === 'solved' && verdict.passed === verdict.total)
    return revealNext ? { unavailableReason: 'This exercise is solved, so there’s no hint to show.' } : {};
  if (!didSolutionRun(verdict))
    return revealNext ? { unavailableReason: 'No hint yet: fix the error above first.' } : {};
  const revealed = readRevealed(root);
  const before = revealed[verdict.exercise] ?? [];
  // Only the first failure is explained. Another test's hint would be about a problem that the learner hasn't seen yet.
  const failed = verdict.tests.find(({ failure }) => failure);
  const openTests = failed ? [failed] : verdict.tests.filter(({ state }) => state === 'todo');
  const openHints = Object.fromEntries(openTests.map(({ name }) => [name, hints[name] ?? []]));
  const next = revealNext ? testNameForNextHint(openHints, verdict.tests, before) : undefined;
  const shown = next === undefined ? before : [...before, next];
  if (next !== undefined)
    writeCached(hintsPath(root), JSON.stringify({ ...revealed, [verdict.exercise]: shown }));
  return {
    hints: openTests
      .map(({ name }) => ({ test: name, texts: revealedHintsForTest(hints, name, shown) }))
      .filter(({ texts }) => texts.length > 0),
    ...(revealNext &&
      next === undefined && {
        unavailableReason:
          'There are no more hints for this test. You can view a solution on the exercise page.',
      }),
  };
}
