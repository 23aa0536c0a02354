import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { freeClient } from '../../features/cluster-lab/actions.ts';
import { createInvariantMonitor, violationsIn } from '../../features/cluster-lab/invariant-monitor.ts';
import { huntIn } from '../../features/cluster-lab/hunt.ts';
import { forks } from '../../features/cluster-lab/lab.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { chosenIn, waitingIn } from './chosen.ts';
import { ActionsPanel } from './ActionsPanel.tsx';
import { ClusterView } from './ClusterView.tsx';
import { Futures } from './BranchComparison.tsx';
import { InspectorTabs } from './InspectorTabs.tsx';
import { Invariants } from './Invariants.tsx';
import { HuntPanel } from './HuntPanel.tsx';
import { SetupPanel } from './SetupPanel.tsx';
import { LabPicture } from './LabPicture.tsx';
import { useLabView } from './useLabView.ts';
import { useLabKeys } from './useLabKeys.ts';
import type { LabController } from './useLab.ts';
import { Button } from '../ui/Button.tsx';
import { Panel } from '../ui/Panel.tsx';
import styles from './Lab.module.css';

interface LabWorkspaceProps {
  readonly controller: LabController;
  readonly frames: IndexedTrace;
  /** The frames of the other future. */
  readonly other: IndexedTrace | null;
  readonly page: boolean;
  readonly focused: boolean;
}

/** Before the run begins, nothing is broken. */
const none = createInvariantMonitor().judged();

/** The picture of the cluster, with the actions on it and the details of its run. */
export function LabWorkspace({ controller, frames, other, page, focused }: LabWorkspaceProps) {
  const view = useLabView(controller, frames, other);
  const { element, frame, selected, select, goTo, act, done } = view;
  const { lab, run, scenario } = controller;
  const { futures } = lab;
  const judged = run?.judged ?? none;
  const violations = useMemo(() => violationsIn(judged), [judged]);
  const first = violations[0];
  const brokenAt = first && frames.trace.events[first.after - 1]?.at;
  const chosen = chosenIn(frame, selected);
  const hunted = useMemo(() => huntIn(scenario), [scenario]);
  const [hasMore, setMore] = useState(false);
  // Renders everything around the stage in a second step. In a single step, a phone would not respond to touch for too
  // long.
  const isAround = useDeferredValue(true, false);
  useEffect(() => {
    if (focused) element.current?.focus({ preventScroll: true });
  }, [focused, element]);
  const onKeyDown = useLabKeys({ controller, view, chosen, violations, page });
  return (
    // The section takes the focus when something in it is clicked, so that its keys work.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      ref={element}
      className={styles.workspace}
      aria-label="Cluster lab"
      tabIndex={-1}
      onKeyDown={onKeyDown}
    >
      <Panel>
        {futures.kind === 'two' && <Futures {...{ futures, controller, frames, other, goTo }} />}
        <div className={styles.views}>
          <LabPicture {...{ controller, view, other }} />
          {isAround && <ClusterView {...{ controller, view }} />}
        </div>
        {isAround && <Invariants {...{ judged, goTo }} trace={frames.trace} run={run} />}
      </Panel>
      {isAround && (
        <>
          <div className={styles.side}>
            <ActionsPanel
              {...{ chosen, act, done }}
              lab={element}
              onClose={() => select(null)}
              nodes={frames.trace.nodes}
              cuts={frame.cuts}
              forks={forks(lab)}
              system={scenario}
              client={freeClient('c', waitingIn(frame))}
              onUndo={controller.canUndo ? controller.undo : undefined}
            />
            {hunted && <HuntPanel {...{ hunted, scenario, controller }} brokenAt={brokenAt} />}
          </div>
          <div className={styles.more}>
            <p>
              <Button aria-expanded={hasMore} onClick={() => setMore(!hasMore)}>
                More
              </Button>{' '}
              Event log, script, {hunted ? '' : 'cluster settings, '}your own server and keyboard shortcuts
            </p>
            {hasMore && !hunted && (
              <SetupPanel scenario={scenario} retry={controller.retry} own={controller.own !== null} />
            )}
            {hasMore && <InspectorTabs {...{ controller, view, frames, page }} />}
          </div>
        </>
      )}
    </section>
  );
}
