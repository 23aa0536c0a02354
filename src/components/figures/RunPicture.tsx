import { Suspense } from 'react';
import type { Trace } from '../../sim/trace/trace.ts';
import { late } from '../ui/lazy.ts';
import { Boundary } from '../ui/ErrorBoundary.tsx';
import styles from './RunPicture.module.css';

const Run = late(() =>
  import(/* webpackChunkName: "lockstep-run" */ './Timeline/Timeline.tsx').then(({ Run }) => Run),
);

interface RunPictureProps {
  /** Undefined until a run has printed one. */
  readonly trace: Trace | undefined;
  /** Names the program that made the run. */
  readonly label: string;
  /** It opens after the first step whose sentence contains these words; otherwise at the beginning. */
  readonly find?: string;
}

/** The place for the picture of a run, below the console. */
export function RunPicture({ trace, label, find }: RunPictureProps) {
  return (
    <div className={styles.slot}>
      {trace === undefined ? (
        <p className={styles.note}>
          <code>console.log(trace)</code> draws the run here.
        </p>
      ) : (
        <Boundary
          of={trace}
          sentence="This run cannot be drawn. The console still has what the program printed."
        >
          <Suspense fallback={<p className={styles.note}>Drawing the run…</p>}>
            <Run trace={trace} title={label} hasWindow {...(find !== undefined && { at: 0, find })} />
          </Suspense>
        </Boundary>
      )}
    </div>
  );
}
