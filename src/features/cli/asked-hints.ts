import { hasRun, type Hint } from '../../grading/verdict/hint.ts';
import type { Help } from '../../grading/cli/reporter.ts';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { hintsShown, nextHint } from '../course/hints.ts';

/**
 * The hints that the learner has asked for in the terminal, for tests that have not passed.
 *
 * @param asks whether the learner asks for one more
 */
export function helpFor(
  root: string,
  verdict: Verdict,
  hints: Readonly<Record<string, Hint>>,
  asks = false,
): Help {
  if (!hasRun(verdict)) return asks ? { refusal: 'No hint yet: fix the error above first.' } : {};
  const path = `${root}/.lockstep/hints.json`;
  /** The test of each hint, as `nextHint` expects them. */
  const asked: Record<ExerciseId, readonly string[]> = JSON.parse(readCached(path) ?? '{}');
  const before = asked[verdict.exercise] ?? [];
  const next = asks ? nextHint(hints, verdict.tests, before) : undefined;
  const shown = next === undefined ? before : [...before, next];
  if (next !== undefined) writeCached(path, JSON.stringify({ ...asked, [verdict.exercise]: shown }));
  return {
    hints: verdict.tests
      .filter(({ state }) => state !== 'passed')
      .map(({ name }) => ({ test: name, says: hintsShown(hints, name, shown) }))
      .filter(({ says }) => says.length > 0),
    ...(asks &&
      next === undefined && {
        refusal: 'There are no more hints. You can view a solution on the exercise page.',
      }),
  };
}
