import { Suspense } from 'react';
import type { Trace } from '../../sim/trace/trace.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { ErrorBoundary } from '../ui/ErrorBoundary.tsx';
import styles from './LoggedTraceTimeline.module.css';

const Timeline = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-run" */ './Timeline/Timeline.tsx').then(({ Timeline }) => Timeline),
);

interface LoggedTraceTimelineProps {
  /** Undefined until the program has logged a trace. */
  readonly trace: Trace | undefined;
  /** The name of the program that produced the trace. */
  readonly label: string;
  /**
   * The timeline opens after the first step whose description contains this text. By default, it opens at the
   * end.
   */
  readonly find?: string;
}

/**
 * Shows the timeline of a trace that a program logged, below its console. The timeline's code is loaded
 * lazily.
 */
export function LoggedTraceTimeline({ trace, label, find }: LoggedTraceTimelineProps) {
  return (
    <div className={styles.slot}>
      {trace === undefined ? (
        <p className={styles.note}>
          <code>console.log(trace)</code> draws the run here.
        </p>
      ) : (
        <ErrorBoundary
          resetKey={trace}
          message="This run cannot be drawn. The console still has what the program printed."
        >
          <Suspense fallback={<p className={styles.note}>Drawing the run…</p>}>
            <Timeline trace={trace} title={label} hasWindow {...(find !== undefined && { at: 0, find })} />
          </Suspense>
        </ErrorBoundary>
      )}
    </div>
  );
}
