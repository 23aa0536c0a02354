import { Suspense, type ReactNode, type RefObject } from 'react';
import Link from '@docusaurus/Link';
import type { Way } from '../../features/exercise/page-data.ts';
import { Controls as WithScripts } from '../editor/code/Controls.tsx';
import { saveAsFile } from '../ui/saveAsFile.ts';
import { Button } from '../ui/Button.tsx';
import { More } from '../ui/OverflowMenu.tsx';
import type { Answer } from './useAnswer.ts';
import styles from './ExerciseWorkspace.module.css';

interface ControlsProps {
  readonly answer: Answer;
  /** Once the exercise is solved: how its lesson goes on, until that is read, and then where the course does. */
  readonly readOn: string | undefined;
  readonly onReadOn: () => void;
  readonly next: Way | undefined;
  /** Under `npm start`, the state of the file. */
  readonly disk: ReactNode;
  readonly more: RefObject<HTMLDivElement | null>;
  /** Opens the answer to a hunt in the cluster lab. */
  readonly onLab: (() => void) | undefined;
  readonly onCheck: () => void;
  readonly onHistory: () => void;
  readonly onSolution: () => void;
}

/** The buttons below the code, within reach of a thumb in every view on a phone. */
export function Controls({
  answer,
  readOn,
  onReadOn,
  next,
  disk,
  more,
  onLab,
  onCheck,
  onHistory,
  onSolution,
}: ControlsProps) {
  const save = () => saveAsFile({ name: answer.file.slice(1), content: answer.code(), type: 'text/plain' });
  return (
    <WithScripts className={styles.controls}>
      {readOn !== undefined ? (
        <Button look="primary" className={styles.next} onClick={onReadOn}>
          Continue reading: {readOn}
        </Button>
      ) : (
        next && (
          <Link className={styles.next} to={next.to}>
            Next: {next.title}
          </Link>
        )
      )}
      <Button
        look={next || readOn !== undefined ? 'plain' : 'primary'}
        className={styles.check}
        onClick={onCheck}
        data-does-it
      >
        Check<kbd aria-hidden="true">Ctrl ⏎</kbd>
      </Button>
      {onLab && (
        <Button onClick={onLab}>
          Run it<span className={styles.wide}> in the lab</span>
        </Button>
      )}
      <div className={styles.file}>
        <Suspense fallback={null}>{disk}</Suspense>
      </div>
      <div ref={more} className={styles.more}>
        <More>
          <Button onClick={onHistory}>History</Button>
          <Button onClick={onSolution}>Solution</Button>
          <Button onClick={answer.reset}>Reset</Button>
          <Button onClick={save}>Save as a file</Button>
        </More>
      </div>
    </WithScripts>
  );
}
