import { useCallback } from 'react';
import { playheadAfterEvents } from '../../figures/playhead.ts';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { labShortcuts } from '../../features/cluster-lab/shortcuts.ts';
import SelectionDetails from '../figures/inspector/SelectionDetails.tsx';
import { EventList } from '../figures/inspector/EventList.tsx';
import { Panel } from '../ui/Panel.tsx';
import { Tabs } from '../ui/Tabs.tsx';
import { ServerCodeSwitcher } from './ServerCodeSwitcher.tsx';
import { ScriptPanel } from './ScriptPanel.tsx';
import type { LabViewState } from './useLabViewState.ts';
import type { LabController } from './useLabController.ts';
import styles from './Lab.module.css';
import { raftDescription } from '../../systems/raft/description/index.ts';

interface InspectorTabsProps {
  readonly controller: LabController;
  readonly view: LabViewState;
  readonly indexedTrace: IndexedTrace;
  readonly page: boolean;
}

/** All details of a run, in tabs. */
export function InspectorTabs({ controller, view, indexedTrace, page }: InspectorTabsProps) {
  const { playhead } = controller.lab;
  const { event } = playhead;
  const { clock } = controller;
  const toEvent = useCallback(
    (event: number) => clock.settle(playheadAfterEvents(indexedTrace, event + 1)),
    [clock, indexedTrace],
  );
  const detailsOf = (selected: LabViewState['selected'] | null) => (
    <SelectionDetails
      description={raftDescription}
      {...{ indexedTrace, selected, playhead }}
      onEvent={toEvent}
    />
  );
  return (
    <Panel className={styles.inspector}>
      <Tabs
        label="About this run"
        panels={[
          {
            name: 'Events',
            show: () => <EventList {...{ indexedTrace, event }} onSelect={toEvent} />,
          },
          { name: 'Latest event', show: () => detailsOf(null) },
          { name: 'Selection', show: () => detailsOf(view.selected) },
          {
            name: 'Script',
            show: () => <ScriptPanel controller={controller} page={page} onRun={view.showPlayer} />,
          },
          {
            name: 'My server',
            show: () => <ServerCodeSwitcher controller={controller} onRun={view.showPlayer} />,
          },
          { name: 'Shortcuts', show: () => <ShortcutsPanel /> },
        ]}
      />
    </Panel>
  );
}

function ShortcutsPanel() {
  return (
    <>
      <p className={styles.aside}>
        These shortcuts work while the lab has the focus, except in input fields.
      </p>
      <table className={styles.keys}>
        <tbody>
          {labShortcuts.map(({ keys, description }) => (
            <tr key={description}>
              <th scope="row">
                {keys.map((key) => (
                  <kbd key={key}>{key}</kbd>
                ))}
              </th>
              <td>{description}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
