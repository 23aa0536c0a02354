import { useCallback, useEffect, useLayoutEffect, useReducer, useState } from 'react';
import * as client from '../../grading/sandbox/client.ts';
import type { ExerciseFeedback } from '../../features/exercise/feedback.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { initialWorkspaceState, workspaceReducer } from '../../features/exercise/workspace-state.ts';
import { loadErrorAdvice } from '../../features/progress/local-server-info.ts';
import { resumeAutoRun, useIsAutoRunPaused } from '../ui/AutoRunPausedNotice.tsx';
import { useDebouncedTestFeedback } from './useDebouncedTestFeedback.ts';
import { useEditableSolution } from './useEditableSolution.ts';
import { useExerciseFiles } from './useExerciseFiles.ts';
import { useHintsAndSolution } from './useHintsAndSolution.ts';
import { useRunnerProblem } from './useRunnerProblem.ts';
import { useSolutionCheck } from './useSolutionCheck.ts';

/** What the panes of the exercise page share: the code, its results, the feedback on them, and the main actions. */
export function useWorkspace(exercise: ExercisePageData) {
  const [isHydrated, setIsHydrated] = useState(false);
  useLayoutEffect(() => {
    setIsHydrated(true);
    client.warmUp();
  }, []);
  const isPaused = useIsAutoRunPaused();
  const canRun = isHydrated && !isPaused;
  const [state, dispatch] = useReducer(workspaceReducer, initialWorkspaceState);
  const setNotice = useCallback((notice?: string) => dispatch({ type: 'noticeChanged', notice }), []);

  const solution = useEditableSolution(exercise, isHydrated);
  const results = useSolutionCheck(exercise, solution, canRun, setNotice);
  const { isSolved, isChecking, check } = results;
  const { files, load, preload } = useExerciseFiles(exercise.id, setNotice);
  // A solved exercise shows its debrief.
  useEffect(() => void (isSolved && load()), [isSolved, load]);

  const { text, hasTyped } = solution;
  const { runFeedback } = state;
  const shown = useDebouncedTestFeedback({ ...results, exercise, text, hasTyped, runFeedback });
  const runnerProblem = useRunnerProblem();
  const problem = runnerProblem
    ? { title: 'The code runner couldn’t start.', detail: runnerProblem }
    : results.hasLoadError && { title: 'The tests didn’t load.', detail: loadErrorAdvice() };
  const isRunnerUnavailable = problem !== false && !isChecking;
  const feedback: ExerciseFeedback = isRunnerUnavailable ? { status: 'open', ...problem } : shown.feedback;
  const isStub = text === exercise.stub;
  const help = useHintsAndSolution({ ...results, isStub, feedback, files, load }, () =>
    dispatch({ type: 'solutionLoaded' }),
  );

  return {
    exercise,
    state,
    dispatch,
    setNotice,
    isHydrated,
    isPaused,
    /** Whether the learner's code may run without a request. */
    canRun,
    canSimulate: canRun && runnerProblem === undefined,
    isRunnerUnavailable,
    solution,
    files,
    results,
    feedback,
    violation: shown.violation,
    help,
    check: useCallback(() => {
      dispatch({ type: 'checkStarted' });
      resumeAutoRun();
      check();
      preload();
    }, [check, preload]),
    hint(): void {
      dispatch({ type: 'hintRequested' });
      void help.hint();
    },
    /** Moves the cursor to a line, and selects the text `selects` in it. */
    goToLine: (line: number, selects?: string) => dispatch({ type: 'lineRequested', line, selects }),
  };
}

export type Workspace = ReturnType<typeof useWorkspace>;
