import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { createInvariantMonitor, violationsIn } from '../../features/cluster-lab/invariant-monitor.ts';
import { findActiveHunt, findEnabledHunt } from '../../features/cluster-lab/bug-hunt-scenarios.ts';
import { alignLogs } from '../../figures/cluster/aligned-logs.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { ClusterHistory } from '../figures/ClusterPlayer/ClusterHistory.tsx';
import { ClusterPlayer } from '../figures/ClusterPlayer/ClusterPlayer.tsx';
import { LogTable } from '../lessons/LogGrid/LogGrid.tsx';
import { OtherActions, SelectionActions } from './ActionsPanel.tsx';
import { BranchComparison } from './BranchComparison.tsx';
import { InspectorTabs } from './InspectorTabs.tsx';
import { InvariantStatusList, ViolationList } from './InvariantStatusList.tsx';
import { HuntPanel, SubmitRunButton } from './HuntPanel.tsx';
import { ClusterSettingsPanel } from './ClusterSettingsPanel.tsx';
import { ServerCodeNote } from './ServerCodeSwitcher.tsx';
import { useLabViewState } from './useLabViewState.ts';
import { useLabShortcuts } from './useLabShortcuts.ts';
import type { LabController } from './useLabController.ts';
import { Button } from '../ui/Button.tsx';
import { Panel } from '../ui/Panel.tsx';
import { Tabs } from '../ui/Tabs.tsx';
import styles from './Lab.module.css';

interface LabWorkspaceProps {
  readonly controller: LabController;
  readonly indexedTrace: IndexedTrace;
  /** The trace of the other branch. */
  readonly other: IndexedTrace | null;
  readonly page: boolean;
  readonly focused: boolean;
}

/** Before the run starts, no invariant is violated. */
const initialResults = createInvariantMonitor().statuses();

/** The lab's layout: the live diagram, the actions, the history and the details of the run. */
export function LabWorkspace({ controller, indexedTrace, other, page, focused }: LabWorkspaceProps) {
  const view = useLabViewState(controller, indexedTrace);
  const { element, playback, selected, select, goTo } = view;
  const { lab, run, scenario } = controller;
  const { branches } = lab;
  const statuses = run?.invariants ?? initialResults;
  const violations = useMemo(() => violationsIn(statuses), [statuses]);
  const first = violations[0];
  const violatedAt = first && indexedTrace.trace.events[first.after - 1]?.at;
  const activeHunt = useMemo(() => findActiveHunt(scenario), [scenario]);
  const testFailure =
    controller.own && lab.testFailure?.scenario === scenario ? lab.testFailure.message : undefined;
  const [hasMore, setMore] = useState(false);
  // Renders everything except the diagram in a second pass. A single pass would block input on a phone for
  // too long.
  const isSecondPass = useDeferredValue(true, false);
  useEffect(() => {
    if (focused) element.current?.focus({ preventScroll: true });
  }, [focused, element]);
  const onKeyDown = useLabShortcuts({ controller, view, violations, page });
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
      <Panel className={styles.views} aria-busy={lab.pendingSeek !== null}>
        <div className={styles.live}>
          <ClusterPlayer {...{ playback, selected }} onSelect={select}>
            <SelectionActions {...{ controller, view }} />
          </ClusterPlayer>
          {(!activeHunt || controller.own) && <ServerCodeNote controller={controller} />}
          {branches.kind === 'two' && (
            <BranchComparison {...{ branches, controller, indexedTrace, other, goTo }} />
          )}
        </div>
        {controller.problem === undefined && (
          <ViolationList
            {...{ statuses, goTo, testFailure }}
            violationAction={
              activeHunt &&
              findEnabledHunt(scenario) && <SubmitRunButton {...{ activeHunt, scenario, violatedAt }} />
            }
            trace={indexedTrace.trace}
          />
        )}
        <div className={styles.history}>
          {isSecondPass && (
            <Tabs
              label="Views of the run"
              panels={[
                {
                  name: 'History',
                  show: () => (
                    <ClusterHistory {...{ playback, selected }} onSelect={select} seen={lab.seen} />
                  ),
                },
                {
                  name: 'Logs',
                  show: () => <LogTable title="The servers’ logs" {...alignLogs(view.frame.nodes)} />,
                },
              ]}
            />
          )}
        </div>
        {isSecondPass && (
          <>
            {controller.problem === undefined && (
              <InvariantStatusList
                {...{ statuses, testFailure }}
                trace={indexedTrace.trace}
                run={controller.isCurrent ? run : undefined}
              />
            )}
            <OtherActions {...{ controller, view }} />
          </>
        )}
      </Panel>
      {isSecondPass && (
        <>
          {activeHunt && findEnabledHunt(scenario) && (
            <HuntPanel {...{ activeHunt, scenario, controller }} violatedAt={violatedAt} />
          )}
          <div className={styles.more}>
            <p>
              <Button aria-expanded={hasMore} onClick={() => setMore(!hasMore)}>
                More
              </Button>{' '}
              Event log, script, {activeHunt ? '' : 'cluster settings, '}your own server and keyboard
              shortcuts
            </p>
            {hasMore && !activeHunt && (
              <ClusterSettingsPanel
                scenario={scenario}
                retry={controller.retry}
                onRun={view.showPlayer}
                runsLearnerCode={controller.own !== null}
              />
            )}
            {hasMore && <InspectorTabs {...{ controller, view, indexedTrace, page }} />}
          </div>
        </>
      )}
    </section>
  );
}
