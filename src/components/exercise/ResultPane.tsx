import { Suspense, useCallback } from 'react';
import { verdictSentence } from '../../grading/verdict/format-verdict.ts';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import type { RunFeedback } from '../../features/exercise/feedback.ts';
import { findFunctionLine, stubPlaceholderLine } from '../../features/exercise/stub-blanks.ts';
import { findLocalServer } from '../../features/progress/local-server-info.ts';
import { ErrorBoundary } from '../ui/ErrorBoundary.tsx';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { FeedbackPanel } from './FeedbackPanel.tsx';
import { Reward } from './Reward.tsx';
import type { Workspace } from './useWorkspace.ts';

const SolutionSimulation = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-stage" */ './SolutionSimulation.tsx'),
);

const CallPlayground = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-stage" */ './CallPlayground.tsx'),
);

const HuntRun = lazyComponent(() => import(/* webpackChunkName: "lockstep-systems" */ './HuntRun.tsx'));

interface ResultPaneProps {
  readonly id: string;
  readonly workspace: Workspace;
  /** Whether the pane has a bug hunt's run or a simulation. */
  readonly showsRun: boolean;
  /** Where the simulation shows code from a shared link. */
  readonly sharedCodeSlot: HTMLElement | null;
}

/** The feedback on the learner's code, with the run or the playground that goes with it. */
export function ResultPane({ id, workspace, showsRun, sharedCodeSlot }: ResultPaneProps) {
  const { exercise, state, dispatch, solution, results, feedback, help, goToLine } = workspace;
  const { canRun, canSimulate, isRunnerUnavailable } = workspace;
  const { verdict, tests, isChecking, isChecked } = results;
  const { text, code } = solution;
  const { runFeedback } = state;
  const isHunt = isScenarioExercise(exercise.id);
  const offersFaults = exercise.hasSystem && results.isSolved;
  const onRunFeedback = useCallback(
    (feedback?: RunFeedback) => dispatch({ type: 'runFeedbackChanged', feedback }),
    [dispatch],
  );
  const shownTest = tests.find(({ name, todo }) => (feedback.test ? name === feedback.test : todo));

  return (
    <ErrorBoundary
      resetKey={verdict}
      message="The last results can’t be displayed. Click Check to run the tests again."
    >
      <FeedbackPanel
        {...{ id, feedback, isChecked }}
        violation={workspace.violation}
        run={runFeedback}
        foldsRun={(showsRun || offersFaults) && !isHunt && !runFeedback?.isPrimary}
        hasPassingRun={exercise.hasSystem}
        reward={feedback.status === 'solved' && <Reward workspace={workspace} />}
        playground={
          canSimulate &&
          !showsRun &&
          exercise.example !== undefined && (
            <Suspense fallback={null}>
              <CallPlayground exercise={exercise} text={text} isBelowFailure={feedback.status === 'failed'} />
            </Suspense>
          )
        }
        isStale={results.isStale && !isRunnerUnavailable}
        summary={isChecking ? 'Checking…' : verdict && verdictSentence(verdict, exercise.tests)}
        notice={state.notice ?? (isChecking || isRunnerUnavailable ? undefined : explainStatus(workspace))}
        hints={help.shownHints}
        printed={[verdict, shownTest].flatMap((each) => each?.printed ?? [])}
        onHint={help.canHint ? workspace.hint : undefined}
        onStop={isChecking ? results.stop : undefined}
        onGoToBlank={(blank) =>
          goToLine(findFunctionLine(code(), blank.name) ?? 1, stubPlaceholderLine(blank))
        }
      >
        <Suspense fallback={null}>
          {canRun && isHunt && (
            // Selecting a tab or opening the history closes a run that covers the page.
            <HuntRun
              key={[state.column, state.panel === 'history'].join()}
              id={exercise.id}
              text={text}
              onFeedback={onRunFeedback}
            />
          )}
          {canSimulate && showsRun && !isHunt && (
            <SolutionSimulation
              {...{ exercise, text, offersFaults, sharedCodeSlot }}
              verdict={isChecked ? verdict : undefined}
              onAdopt={(text) => solution.adopt(text, 'link')}
              onFeedback={onRunFeedback}
            />
          )}
        </Suspense>
      </FeedbackPanel>
    </ErrorBoundary>
  );
}

/** Explains the exercise's status where the test results alone don't. */
function explainStatus({ exercise, solution, feedback, results }: Workspace): string | undefined {
  const { graded, verdict, isSolved } = results;
  if (!graded || verdict?.interruption) return undefined;
  if (verdict === graded.verdict && (graded.suite ?? exercise.suite) !== exercise.suite)
    return 'This result is from an earlier version of the tests.';
  if (graded.solvedBefore === 'earlier-suite')
    return 'This solution passed an earlier version of the tests, so the exercise stays solved. The current tests are stricter.';
  if (isSolved) {
    if (feedback.status !== 'failed') return undefined;
    return findLocalServer()
      ? 'Your earlier code passed, so the exercise stays solved unless it fails in npm test.'
      : 'The exercise stays solved, because your earlier code passed.';
  }
  if (graded.solvedAt === undefined) return undefined;
  if (solution.text === exercise.stub)
    return graded.results?.some(({ passed }) => passed)
      ? 'This is the starter code. If you bring back your passing code, the exercise is solved again.'
      : 'The exercise is no longer solved, because it was reset.';
  return graded.unsolved?.by === 'test'
    ? 'The exercise is no longer solved, because it failed in npm test.'
    : undefined;
}
