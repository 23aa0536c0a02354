import Link from '@docusaurus/Link';
import { sameFiles } from '../../features/progress/same-files.ts';
import { savedRaftServer } from '../../features/exercise/resolve-solutions.ts';
import { describeSourceOwners } from '../../grading/verdict/sources-as-written.ts';
import { useSavedSolutions } from '../exercise/useSavedSolutions.ts';
import type { LabController } from './useLabController.ts';
import { Button, ButtonRow } from '../ui/Button.tsx';
import styles from './Lab.module.css';

const readSources = async () => (await savedRaftServer())?.sources;

/** Says whose code the diagram shows, once the learner has a server of their own. */
export function ServerCodeNote({ controller }: { readonly controller: LabController }) {
  const stored = useSavedSolutions(readSources);
  const { own, problem } = controller;
  if (stored === undefined && own === null) return null;
  const code =
    own === null
      ? 'the course’s code, not yours'
      : own.references.length === 0
        ? 'your code'
        : describeSourceOwners(own);
  return (
    <p className={styles.aside} aria-live="polite">
      {problem === undefined
        ? `The servers run ${code}.`
        : 'This run failed, so the diagram shows the previous one.'}
    </p>
  );
}

/** Lets the reader choose whether the servers run the course’s program or their own. */
export function ServerCodeSwitcher({
  controller,
  onRun,
}: {
  readonly controller: LabController;
  readonly onRun: () => void;
}) {
  const stored = useSavedSolutions(readSources);
  const { own, runLearnerCode, runCourseCode } = controller;
  if (stored === undefined && own === null)
    return (
      <p className={styles.aside}>
        These servers run the course’s code. Once you’ve started a stage of the Raft server, you can run your
        own code here, with the same diagram and invariant checks.{' '}
        <Link to="/progress/">Go to the exercises</Link>
      </p>
    );
  return (
    <div className={styles.own}>
      <p>Your code runs as you wrote it, even if it fails its tests. A sandbox stops it if it hangs.</p>
      <ButtonRow>
        <Button aria-pressed={own !== null} onClick={() => runLearnerCode().then(onRun)}>
          {own === null ? 'Run with my code' : 'Run my code again'}
        </Button>
        <Button
          aria-pressed={own === null}
          onClick={() => {
            runCourseCode();
            onRun();
          }}
        >
          Run with the course’s code
        </Button>
      </ButtonRow>
      {own !== null && stored !== undefined && !sameFiles(stored, own.sources) && (
        <p className={styles.aside}>
          You’ve changed your code since this run. Run it again to use the new version.
        </p>
      )}
    </div>
  );
}
