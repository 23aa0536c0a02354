import { useCallback } from 'react';
import type { IndexedTrace } from '../../figures/trace-index.ts';
import { labShortcuts } from '../../features/cluster-lab/shortcuts.ts';
import { ClusterStateTables } from './ClusterStateTables.tsx';
import { SelectionDetails } from '../figures/inspector/SelectionDetails.tsx';
import { EventList } from '../figures/inspector/EventList.tsx';
import { Panel } from '../ui/Panel.tsx';
import { Tabs } from '../ui/Tabs.tsx';
import { ServerCodeSwitcher } from './ServerCodeSwitcher.tsx';
import { ScriptPanel } from './ScriptPanel.tsx';
import type { LabViewState } from './useLabViewState.ts';
import type { LabController } from './useLabController.ts';
import styles from './Lab.module.css';

interface InspectorTabsProps {
  readonly controller: LabController;
  readonly view: LabViewState;
  readonly indexedTrace: IndexedTrace;
  readonly page: boolean;
}

/** All details of a run, in tabs. */
export function InspectorTabs({ controller, view, indexedTrace, page }: InspectorTabsProps) {
  const { moment } = controller.lab;
  const { event } = moment;
  const { selected, select, goTo } = view;
  const toEvent = useCallback((event: number) => goTo(event + 1), [goTo]);
  return (
    <Panel className={styles.inspector}>
      <Tabs
        label="About this run"
        panels={[
          {
            name: 'Events',
            show: () => (
              <EventList
                {...{ indexedTrace, event }}
                selected={event > 0 ? event - 1 : null}
                onSelect={toEvent}
              />
            ),
          },
          {
            name: 'Selection',
            show: () => (
              <SelectionDetails {...{ indexedTrace, selected }} playhead={moment} onEvent={toEvent} />
            ),
          },
          {
            name: 'State',
            show: () => (
              <ClusterStateTables {...{ indexedTrace, selected }} playhead={moment} onSelect={select} />
            ),
          },
          { name: 'Script', show: () => <ScriptPanel controller={controller} page={page} /> },
          { name: 'My server', show: () => <ServerCodeSwitcher controller={controller} /> },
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
          {labShortcuts.map(({ keys, words: description }) => (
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
