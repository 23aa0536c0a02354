import type { ReactNode } from 'react';
import type { Trace } from '../../sim/index.ts';
import { formatList } from '../../lib/text/format-list.ts';
import type { EngineRunProgress } from '../../features/cluster-lab/simulation-engine.ts';
import { violationsIn, type InvariantStatus } from '../../features/cluster-lab/invariant-monitor.ts';
import { Button } from '../ui/Button.tsx';
import { VisuallyHidden } from '../ui/VisuallyHidden.tsx';
import styles from './Lab.module.css';

interface InvariantStatusListProps {
  readonly statuses: readonly InvariantStatus[];
  readonly trace: Trace;
  readonly run: EngineRunProgress | undefined;
  /** Why the test that linked to this run failed, if it wasn't for an invariant. */
  readonly testFailure: string | undefined;
}

const marks: Readonly<Record<InvariantStatus['kind'], { readonly label: string; readonly path: string }>> = {
  ok: { label: 'holds', path: 'M2 7.5l3.5 3.5L12 3.5' },
  violated: { label: 'violated', path: 'M3 3l8 8m0-8l-8 8' },
  unknown: { label: 'unknown', path: 'M4.5 5a2.5 2.5 0 1 1 3.6 2.2Q7 7.8 7 9m0 2.8v.01' },
};

/** The cluster's invariants, and whether each holds in this run. */
export function InvariantStatusList({ statuses, trace, run, testFailure }: InvariantStatusListProps) {
  const reasons = new Set(statuses.flatMap((each) => (each.kind === 'unknown' ? [each.message] : [])));
  return (
    <div className={styles.invariants}>
      <ul className={`clean-list ${styles.statuses}`} aria-label="Invariants">
        {statuses.map(({ invariant, kind }) => (
          <li key={invariant} className={kind === 'ok' ? undefined : styles[kind]}>
            <svg width={14} height={14} aria-hidden>
              <path d={marks[kind].path} />
            </svg>
            {invariant}
            <VisuallyHidden>, {marks[kind].label}</VisuallyHidden>
          </li>
        ))}
      </ul>
      <div role="status" className={styles.verdict}>
        {testFailure === undefined && statuses.every(({ kind }) => kind === 'ok') && (
          <p>
            {run?.running === false
              ? 'All invariants hold. They’re checked after every event.'
              : 'Invariants are checked after every event.'}
          </p>
        )}
        {[...reasons].map((reason) => (
          <p key={reason}>
            Couldn’t check{' '}
            {formatList(
              statuses
                .filter((each) => each.kind === 'unknown' && each.message === reason)
                .map(({ invariant }) => invariant),
            )}
            . {reason}
          </p>
        ))}
        {reachedEventLimit(run) && (
          <p>This run stopped at the lab’s limit of {trace.events.length.toLocaleString('en')} events.</p>
        )}
      </div>
    </div>
  );
}

interface ViolationListProps extends Omit<InvariantStatusListProps, 'run'> {
  readonly goTo: (event: number) => void;
  /** Shown beside the first violation. */
  readonly violationAction: ReactNode;
}

/** What went wrong in this run, if anything. */
export const ViolationList = ({
  statuses,
  trace,
  goTo,
  violationAction,
  testFailure,
}: ViolationListProps) => (
  <div role="status" className={styles.violations}>
    {testFailure !== undefined && (
      <p>
        <b>The test that linked to this run failed.</b> {testFailure}
      </p>
    )}
    {violationsIn(statuses).map(({ invariant, message, after }, index) => (
      <p key={invariant}>
        <b>{invariant}</b> is violated at {trace.events[after - 1]?.at} ms. {message}{' '}
        <Button variant="link" onClick={() => goTo(after)}>
          Go to the violation
        </Button>{' '}
        {index === 0 && violationAction}
      </p>
    ))}
  </div>
);

/** Whether the run stopped at the limit on events, rather than at a violation. */
const reachedEventLimit = (run: EngineRunProgress | undefined): boolean =>
  run?.recording.halted === true && run.recording.trace.events.at(-1)?.kind !== 'error';
