import { useEffect, useRef } from 'react';
import type { Bug, ExerciseFiles } from '../../features/exercise/load-exercise.ts';
import { countCommands } from '../editor/code/scenarioWords.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { Button } from '../ui/Button.tsx';
import styles from './ExerciseWorkspace.module.css';

export interface HuntAnswerProps {
  readonly solution: ExerciseFiles['solution'];
  readonly bug: Bug;
  /** The learner's current text. */
  readonly code: () => string;
  readonly onGoTo: (line: number) => void;
}

export function HuntSolution({ onClose, ...answer }: HuntAnswerProps & { readonly onClose: () => void }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section className={styles.solution} aria-label="Solution">
      <header>
        <h2 ref={heading} tabIndex={-1}>
          The bug
        </h2>
        <Button onClick={onClose}>Close</Button>
      </header>
      <HuntAnswer {...answer} />
    </section>
  );
}

/** The bug of a hunt, and the shortest known story that shows it, beside the learner's own. */
export function HuntAnswer({ solution, bug, code, onGoTo }: HuntAnswerProps) {
  const [story] = solution;
  const mine = countCommands(code());
  return (
    <>
      <p>Each of these servers {bug.does}. The bug is in these lines:</p>
      <StaticCode code={bug.code} label="The buggy lines" wraps />
      {story && (
        <>
          <h2>The shortest known scenario</h2>
          <p>
            It has {commands(countCommands(story.code))}.{' '}
            {mine > 0 && (
              <Button look="link" onClick={() => onGoTo(1)}>
                Yours has {commands(mine)}.
              </Button>
            )}
          </p>
          <StaticCode code={story.code} label={`Reference: ${story.name}`} wraps />
        </>
      )}
    </>
  );
}

const commands = (count: number) => `${count} ${count === 1 ? 'command' : 'commands'}`;
