import { useEffect, useLayoutEffect, useRef } from 'react';
import type { LazyExerciseData, SolutionListing } from '../../features/exercise/load-exercise.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { Button } from '../ui/Button.tsx';
import { BugExplanation } from './BugExplanation.tsx';
import type { Workspace } from './useWorkspace.ts';
import styles from './ExerciseWorkspace.module.css';

interface SolutionPanelProps {
  readonly files: LazyExerciseData;
  readonly workspace: Workspace;
  readonly onClose: () => void;
}

/** The reference solution or, for a bug hunt, the bug. */
export function SolutionPanel({ files: { solution, bug }, workspace, onClose }: SolutionPanelProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => void heading.current?.focus(), []);
  return (
    <section className={bug ? styles.solution : styles.reference} aria-label="Solution">
      <header>
        <h2 ref={heading} tabIndex={-1} data-column-start={!bug || undefined}>
          {bug ? 'The bug' : 'Reference solution'}
        </h2>
        <Button onClick={onClose}>Close</Button>
      </header>
      {bug ? (
        <BugExplanation {...{ solution, bug, workspace }} />
      ) : (
        <>
          <p>The marked lines differ from the starter code.</p>
          <MarkedSolution {...solution} />
        </>
      )}
    </section>
  );
}

/** The lines in view above the first marked one, which show where it belongs. */
const leadingLines = 3;

/** Screen readers don't announce the marks, so the label lists the lines. */
function MarkedSolution({ code, changed }: SolutionListing) {
  const container = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const listing = container.current!.querySelector('pre')!;
    const top = listing.querySelectorAll<HTMLElement>('.line')[(changed[0] ?? 1) - 1 - leadingLines];
    if (top) listing.scrollTop = top.offsetTop - listing.offsetTop;
  }, [changed]);
  const label = `Solution, which differs on ${changed.length === 1 ? 'line' : 'lines'} ${changed.join(', ')}`;
  return (
    <div ref={container} className={styles.listing}>
      <StaticCode code={code} label={label} marked={changed} wrapsLines />
    </div>
  );
}
