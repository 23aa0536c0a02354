import type { HuntBug, LazyExerciseData } from '../../features/exercise/load-exercise.ts';
import { countScenarioCommands } from '../editor/code/scenarioTokens.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { Button } from '../ui/Button.tsx';
import { formatCount } from '../../lib/text/format-count.ts';
import type { Workspace } from './useWorkspace.ts';

export interface BugExplanationProps {
  readonly solution: LazyExerciseData['solution'];
  readonly bug: HuntBug;
  readonly workspace: Workspace;
}

/** Shows a bug hunt's bug and the shortest known scenario that exposes it. */
export function BugExplanation({ solution, bug, workspace }: BugExplanationProps) {
  const learnerCommands = countScenarioCommands(workspace.solution.code());
  const line = bug.decisions.find(({ because }) => because === undefined)!;
  return (
    <>
      <p>Each of these servers {bug.behavior}. The bug is in this line:</p>
      <StaticCode code={line.code} label="The buggy line" wrapsLines />
      <p>It should be:</p>
      <StaticCode code={line.correct!} label="The corrected line" wrapsLines />
      <h2>The shortest known scenario</h2>
      <p>
        It has {formatCount(countScenarioCommands(solution.code), 'command')}.{' '}
        {learnerCommands > 0 && (
          <Button variant="link" onClick={() => workspace.goToLine(1)}>
            Yours has {formatCount(learnerCommands, 'command')}.
          </Button>
        )}
      </p>
      <StaticCode code={solution.code} label="Reference: solution.scenario" wrapsLines />
    </>
  );
}
