import { useCallback, useState } from 'react';
import type { Hint } from '../../grading/verdict/hint.ts';
import type { TestVerdict, Verdict } from '../../grading/verdict/verdict.ts';
import { revealedHintsForTest, testNameForNextHint } from '../../features/course/hints.ts';
import type { LazyExerciseData } from '../../features/exercise/load-exercise.ts';
import type { LoadExerciseFiles } from './useExerciseFiles.ts';

const none: Readonly<Record<string, Hint>> = {};

/**
 * Reveals hints one at a time, and the reference solution after a confirmation.
 *
 * @param setNotice called when there are no more hints
 * @param onSolution shows the solution
 */
export function useHintsAndSolution(
  verdict: Verdict | undefined,
  tests: readonly TestVerdict[],
  files: LazyExerciseData | undefined,
  load: LoadExerciseFiles,
  setNotice: (notice: string) => void,
  onSolution: () => void,
) {
  const hints = files?.hints ?? none;
  const [shown, setShown] = useState<readonly string[]>([]);
  const [isConfirming, setIsConfirming] = useState(false);

  const show = useCallback(async () => {
    setIsConfirming(false);
    if (await load()) onSolution();
  }, [load, onSolution]);

  return {
    /** The latest hint. If `test` is given, a hint for another test isn't returned. */
    hintNow(test?: string): string | undefined {
      const last = shown.at(-1);
      return last === undefined || (test ?? last) !== last
        ? undefined
        : revealedHintsForTest(hints, last, shown).at(-1);
    },
    /** Reveals the next hint, preferably for `test`. */
    hint: useCallback(
      async (test?: string) => {
        const files = await load();
        if (!files) return;
        const next =
          testNameForNextHint(files.hints, tests, shown, test) ??
          testNameForNextHint(files.hints, tests, shown);
        if (next === undefined)
          setNotice('There are no more hints. To see the reference solution, click More, then Solution.');
        else setShown([...shown, next]);
      },
      [load, tests, shown, setNotice],
    ),
    /** Whether the confirmation dialog for the solution is open. */
    isConfirming,
    /** Shows the solution, after a confirmation unless the exercise is solved. */
    reveal: () => (verdict?.outcome === 'solved' ? void show() : setIsConfirming(true)),
    show,
    keepGoing: () => setIsConfirming(false),
  };
}

export type HintsAndSolutionState = ReturnType<typeof useHintsAndSolution>;
