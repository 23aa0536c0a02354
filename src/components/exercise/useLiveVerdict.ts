import { useEffect, useState } from 'react';
import * as client from '../../grading/sandbox/client.ts';
import { gradeWithDependencies } from '../../features/exercise/grade-with-dependencies.ts';
import { loadExercise } from '../../features/exercise/load-exercise.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { createBrowserGrader } from '../../features/exercise/browser-grader.ts';
import { savedDependencies } from '../../features/exercise/saved-solutions.ts';
import type { AsYouTypeVerdict } from '../../features/exercise/workspace-state.ts';
import type { EditableSolution } from './useEditableSolution.ts';

/** A live run is stopped after this long. Slower suites, such as whole clusters, need an explicit check. */
const timeoutMs = 8_000;

/**
 * Runs the tests as the learner types. A run can start before typing pauses, but its verdict is returned only
 * after the pause. The verdict isn't saved.
 *
 * @param isEnabled false while the verdict is already known, or while a check runs
 */
export function useLiveVerdict(
  { id, stub }: ExercisePageData,
  { textToGrade, isTyping }: EditableSolution,
  isEnabled: boolean,
): AsYouTypeVerdict | undefined {
  const [latest, setLatest] = useState<AsYouTypeVerdict>();
  const [shown, setShown] = useState<AsYouTypeVerdict>();
  if (!isTyping && latest?.text === textToGrade && latest !== shown) setShown(latest);
  useEffect(() => {
    if (!isEnabled || textToGrade === undefined || textToGrade === stub) return;
    let end = () => {};
    let isCanceled = false;
    const run = async () => {
      const files = await loadExercise(id);
      const dependencies = await savedDependencies(files.stubs);
      if (isCanceled) return;
      const { verdict, stop } = gradeWithDependencies(
        { exercise: id, solution: textToGrade },
        files,
        dependencies,
        createBrowserGrader(),
      );
      // Under a debugger, the run may be paused at a breakpoint, so the timeout doesn't apply.
      const timer = setInterval(() => client.isDebugging() || stop(), timeoutMs);
      end = () => {
        clearInterval(timer);
        stop();
      };
      const found = await verdict.finally(() => clearInterval(timer));
      if (!isCanceled) setLatest({ text: textToGrade, verdict: found });
    };
    // An explicit check reports load errors.
    run().catch(() => {});
    return () => {
      isCanceled = true;
      end();
    };
  }, [id, stub, textToGrade, isEnabled]);
  return shown;
}
