import { useCallback, useState } from 'react';
import type { Hint } from '../../grading/verdict/hint.ts';
import type { TestVerdict, Verdict } from '../../grading/verdict/verdict.ts';
import { hintsShown, nextHint } from '../../features/course/hints.ts';
import type { ExerciseFiles } from '../../features/exercise/load-exercise.ts';
import type { Load } from './useFiles.ts';

const none: Readonly<Record<string, Hint>> = {};

/**
 * Hints, and the solution for those who ask twice.
 *
 * @param say hears that there is no further hint
 * @param onSolution shows the solution
 */
export function useHelp(
  verdict: Verdict | undefined,
  tests: readonly TestVerdict[],
  files: ExerciseFiles | undefined,
  load: Load,
  say: (notice: string) => void,
  onSolution: () => void,
) {
  const hints = files?.hints ?? none;
  const [shown, setShown] = useState<readonly string[]>([]);
  const [asks, setAsks] = useState(false);

  const show = useCallback(async () => {
    setAsks(false);
    if (await load()) onSolution();
  }, [load, onSolution]);

  return {
    /** The latest hint. @param test leaves out those for other tests */
    hintNow(test?: string): string | undefined {
      const last = shown.at(-1);
      return last === undefined || (test ?? last) !== last
        ? undefined
        : hintsShown(hints, last, shown).at(-1);
    },
    /** @param test the one that is told, if one is */
    hint: useCallback(
      async (test?: string) => {
        const files = await load();
        if (!files) return;
        const next = nextHint(files.hints, tests, shown, test) ?? nextHint(files.hints, tests, shown);
        if (next === undefined)
          say('There are no more hints. To see the reference solution, click More, then Solution.');
        else setShown([...shown, next]);
      },
      [load, tests, shown, say],
    ),
    /** Whether the learner is asked if they really want to see the solution. */
    asks,
    /** Asks first, unless the exercise is solved. */
    reveal: () => (verdict?.outcome === 'solved' ? void show() : setAsks(true)),
    show,
    keepGoing: () => setAsks(false),
  };
}

export type Help = ReturnType<typeof useHelp>;
