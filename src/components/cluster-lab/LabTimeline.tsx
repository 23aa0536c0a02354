import { useMemo } from 'react';
import { playheadAt } from '../../figures/playhead.ts';
import { buildTimelineModel } from '../../figures/timeline/view-model.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import type { Intervention, Time } from '../../sim/index.ts';
import { shownBranchOf, type BranchName } from '../../features/cluster-lab/lab-state.ts';
import type { FaultTarget } from '../figures/Timeline/FaultMenu.tsx';
import { TimelineView } from '../figures/Timeline/TimelineView.tsx';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import type { LabViewState } from './useLabViewState.ts';
import type { LabController } from './useLabController.ts';
import styles from './Lab.module.css';

interface LabTimelineProps {
  readonly controller: LabController;
  readonly view: LabViewState;
  /** The trace of the other branch, which is drawn behind the one that is shown. */
  readonly other: IndexedTrace | null;
}

/**
 * The lab's timeline. Clicking a node or a message selects it, and the actions panel then shows what can be
 * done to it.
 */
export function LabTimeline({ controller, view, other }: LabTimelineProps) {
  const { model, selected, select, act } = view;
  const { clock, lab, runOn } = controller;
  const { indexedTrace } = model;
  const behind = useMemo(() => other && buildTimelineModel(other), [other]);
  const target: FaultTarget | null = selected?.kind === 'node' ? { node: selected.name } : null;
  const onSelectTarget = (target: FaultTarget) => {
    if ('node' in target) return select({ kind: 'node', name: target.node });
    // Go back to when the message was sent, because it can only be changed while it's in flight.
    clock.settle(playheadAt(indexedTrace, indexedTrace.index.flights[target.flight]!.sentAt));
    select({ kind: 'message', number: target.flight });
  };
  const actAt = (what: readonly Intervention[], at: Time) => {
    clock.settle(playheadAt(indexedTrace, at));
    act(what);
  };
  return (
    <section className={styles.run} aria-label={`Run: cluster of ${indexedTrace.trace.nodes.length} servers`}>
      <TimelineView
        {...{ model, clock, target }}
        behind={
          behind
            ? { name: branchLabels[shownBranchOf(lab) === 'first' ? 'second' : 'first'], model: behind }
            : undefined
        }
        isEndless
        hasWindow
        onSelect={onSelectTarget}
        onAct={actAt}
      >
        <span className={styles.time}>
          <Field
            type="number"
            min={0}
            aria-label="Time in milliseconds"
            value={Math.floor(lab.moment.time)}
            onChange={({ currentTarget }) =>
              clock.settle(playheadAt(indexedTrace, currentTarget.valueAsNumber || 0))
            }
          />{' '}
          ms
        </span>
        <Button onClick={runOn} title="Simulate five more seconds">
          Extend run
        </Button>
      </TimelineView>
    </section>
  );
}

export const branchLabels: Readonly<Record<BranchName, string>> = {
  first: 'Original run',
  second: 'Changed run',
};
