import { useEffect, useRef } from 'react';
import { findFunctionLine } from '../../features/course/stub-blanks.ts';
import type { SolutionFunction } from '../../features/exercise/load-exercise.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { Button } from '../ui/Button.tsx';
import styles from './ExerciseWorkspace.module.css';

interface ReferenceSolutionProps {
  readonly functions: readonly SolutionFunction[];
  /** Returns the learner's current code. */
  readonly code: () => string;
  readonly onGoTo: (line: number) => void;
  readonly onClose: () => void;
}

/**
 * Shows the reference solution's functions. Each heading jumps to the same function in the learner's code.
 */
export function ReferenceSolution({ functions, code, onGoTo, onClose }: ReferenceSolutionProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section className={styles.solution} aria-label="Solution">
      <header>
        <h2 ref={heading} tabIndex={-1}>
          Reference solution
        </h2>
        <Button onClick={onClose}>Close</Button>
      </header>
      {functions.map((each) => (
        <div key={each.name}>
          <h3>
            <Button
              look="link"
              onClick={() => onGoTo(findFunctionLine(code(), each.name) ?? 1)}
              title="Go to this function in your code"
            >
              {each.name}
            </Button>
          </h3>
          <StaticCode code={each.code} label={`${each.name}, reference solution`} wraps />
        </div>
      ))}
    </section>
  );
}
