import type { SolutionSlot } from '../../../figures/diagram/diagram.ts';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { isChapterEnabled } from '../../../features/course/enabled-chapters.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { TextWithCode } from '../../ui/TextWithCode.tsx';
import type { DiagramHostServices, SolutionRunState } from './useSolutionRun.ts';
import styles from './DiagramView.module.css';

interface RunMySolutionToggleProps {
  readonly slot: SolutionSlot;
  readonly solution: SolutionRunState;
  readonly Link: DiagramHostServices['Link'] | undefined;
}

/** Switches between the course's code and the learner's, and says which one runs. */
export function RunMySolutionToggle({ slot: { exercise }, solution, Link }: RunMySolutionToggleProps) {
  if (!isChapterEnabled(exercise)) return null;
  const { isAvailable, isOn, problem, toggle } = solution;
  const message = messageOf(solution, exercise);
  return (
    <ButtonRow className={styles.solution}>
      <Button aria-disabled={!isAvailable} onClick={toggle}>
        {isOn ? 'Run with the course’s solution' : 'Run with my solution'}
      </Button>
      <p aria-live="polite" data-solution data-problem={(isAvailable && problem !== undefined) || undefined}>
        <TextWithCode text={message} />{' '}
        {Link && isAvailable && (isOn || problem !== undefined) && (
          <Link to={exercisePath(exercise)}>Open the exercise</Link>
        )}
      </p>
    </ButtonRow>
  );
}

function messageOf({ isAvailable, isOn, run, problem }: SolutionRunState, exercise: string): string {
  if (!isAvailable) return 'This scenario changes the algorithm, so it can’t use your solution.';
  if (isOn) return run ? 'The boxes marked “your code” run your solution.' : 'Running your solution…';
  return problem ?? `Uses the code that you saved in the exercise \`${exercise}\`.`;
}
