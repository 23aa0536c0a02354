import { Suspense } from 'react';
import type { Trace } from '../../sim/trace/trace.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { ErrorBoundary } from '../ui/ErrorBoundary.tsx';
import styles from './LoggedTrace.module.css';

const LoggedTraceDiagram = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-run" */ './LoggedTraceDiagram.tsx'),
);

interface LoggedTraceProps {
  /** Undefined until the program has logged a trace. */
  readonly trace: Trace | undefined;
  /** The name of the program that produced the trace. */
  readonly label: string;
  /** `lab`, or a key of src/systems/descriptions.ts. Without one, messages are labeled with their literal values. */
  readonly system: string | undefined;
  /** The time at which the diagram opens, in milliseconds. */
  readonly from?: number | undefined;
}

/** Draws a trace that a program logged, below its console. The diagram's code is loaded lazily. */
export function LoggedTrace({ trace, label, system, from }: LoggedTraceProps) {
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
            <LoggedTraceDiagram {...{ trace, system, from }} title={label} />
          </Suspense>
        </ErrorBoundary>
      )}
    </div>
  );
}
