import Link from '@docusaurus/Link';
import { sameFiles } from '../../features/progress/same-files.ts';
import { raftNodeExerciseId, savedRaftNodeSolutions } from '../../features/exercise/saved-solutions.ts';
import { useSavedSolutions } from '../exercise/useSavedSolutions.ts';
import type { LabController } from './useLabController.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import styles from './Lab.module.css';

/** Lets the reader choose whether the servers run the course’s program or their own. */
export function ServerCodeSwitcher({ controller }: { readonly controller: LabController }) {
  const stored = useSavedSolutions(savedRaftNodeSolutions);
  const { own, runLearnerCode, runCourseCode } = controller;
  if (stored === undefined && own === null)
    return (
      <p className={styles.aside}>
        These servers run the course’s code. Once you’ve started the exercise{' '}
        <code>{raftNodeExerciseId}</code>, you can run your own code here, with the same diagram and invariant
        checks. <Link to="/progress/">Go to the exercises</Link>
      </p>
    );
  return (
    <div className={styles.own}>
      <p>
        {own === null
          ? 'The servers run the course’s code.'
          : 'The servers run your code in a sandbox, which stops it if it hangs.'}
      </p>
      <ButtonRow>
        <Button aria-pressed={own !== null} onClick={runLearnerCode}>
          {own === null ? 'Run with my code' : 'Run my code again'}
        </Button>
        <Button aria-pressed={own === null} onClick={runCourseCode}>
          Run with the course’s code
        </Button>
      </ButtonRow>
      {own !== null && stored !== undefined && !sameFiles(stored, own) && (
        <p className={styles.aside}>
          You’ve changed your code since this run. Run it again to use the new version.
        </p>
      )}
    </div>
  );
}
