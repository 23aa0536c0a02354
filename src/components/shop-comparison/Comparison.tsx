import { useCallback, useEffect, useId, useState } from 'react';
import { architectures, type ArchitectureName } from '../../systems/shop/architecture.ts';
import type { ShopRun } from '../../systems/shop/run.ts';
import type { Time } from '../../sim/index.ts';
import type { Compared } from '../../features/shop-comparison/comparison.ts';
import { shopHash } from '../../features/shop-comparison/link.ts';
import { measures } from '../../features/shop-comparison/measures.ts';
import {
  faultChoices,
  firstFault,
  toggle,
  type FaultId,
  type Setting,
} from '../../features/shop-comparison/comparison-state.ts';
import { Announcer } from '../figures/inspector/Announcer.tsx';
import { Notice } from '../ui/Notice.tsx';
import { Panel } from '../ui/Panel.tsx';
import { TabList } from '../ui/Tabs.tsx';
import { about, inProse, titles } from './about.ts';
import { FaultSwitch } from './FaultSwitch.tsx';
import { FaultsPanel } from './FaultsPanel.tsx';
import { Fold } from './Fold.tsx';
import { Run } from '../figures/Timeline/Timeline.tsx';
import { OutcomeTable } from './OutcomeTable.tsx';
import { Replay } from './Replay.tsx';
import { useShopPanels } from './panels.tsx';
import { useComparison } from './useComparison.ts';
import { Waits } from './Waits.tsx';
import styles from './Comparison.module.css';

interface ComparisonProps {
  readonly opening: Setting;
  /** Whether the setting is from a link. Then all parts are open. */
  readonly isLinked: boolean;
  /** Why the setting in a link was not opened. */
  readonly notice?: string;
}

/** One story with the same faults on five architectures: the run of one of them, and the outcomes of all. */
export function Comparison({ opening, isLinked, notice }: ComparisonProps) {
  const [setting, setSetting] = useState(opening);
  const [touched, setTouched] = useState(false);
  const { architecture, faults, seed } = setting;
  const change = useCallback((to: (setting: Setting) => Setting) => {
    setTouched(true);
    setSetting(to);
  }, []);
  const onToggle = (fault: FaultId) => change((setting) => toggle(setting, fault));
  const onChoose = (architecture: ArchitectureName) => change((setting) => ({ ...setting, architecture }));
  const onTime = useCallback((at: Time) => setSetting((setting) => ({ ...setting, at })), []);
  const { runs, shown, isFresh } = useComparison(setting);
  useShopAddress(setting, touched);
  const id = useId();

  return (
    <>
      {notice !== undefined && <Notice role="status">{notice}</Notice>}
      <div className={styles.comparison} data-ready={isFresh || undefined}>
        <Panel className={styles.settings} aria-label="Time to ship">
          <FaultSwitch fault={firstFault} {...{ faults, onToggle }} />
          <Waits {...{ runs, architecture, onChoose }} />
        </Panel>
        <Fold title={`Step through the run (${inProse(architecture)})`} isOpen={isLinked}>
          <Panel aria-label="A run of the workload">
            <TabList
              id={id}
              label="Architecture"
              names={architectures.map((name) => titles[name])}
              open={architectures.indexOf(architecture)}
              onOpen={(tab) => onChoose(architectures[tab]!)}
            />
            <div id={id} role="tabpanel" aria-labelledby={`${id}${titles[architecture]}`}>
              <p className={styles.about}>{about[architecture]}</p>
              <div className={styles.run}>
                {shown && <StoryRun run={shown.run} at={opening.at ?? undefined} onTime={onTime} />}
              </div>
            </div>
          </Panel>
        </Fold>
        <Fold title={`Replay the log (${inProse(architecture)})`} isOpen={isLinked}>
          {shown && <Replay run={shown.run} at={setting.at} />}
        </Fold>
        <Fold title="More faults" isOpen={isLinked}>
          <FaultsPanel
            {...{ faults, seed, onToggle }}
            onSeed={(seed) => change((setting) => ({ ...setting, seed }))}
          />
        </Fold>
        <Fold title="All measurements" isOpen={isLinked}>
          <OutcomeTable {...{ runs, architecture, onChoose }} isStale={!isFresh} />
        </Fold>
        <Announcer sentence={touched && isFresh && shown ? saying(setting, shown) : ''} />
      </div>
    </>
  );
}

interface StoryRunProps {
  readonly run: ShopRun;
  readonly at: Time | undefined;
  readonly onTime: (time: Time) => void;
}

function StoryRun({ run: { architecture, trace }, at, onTime }: StoryRunProps) {
  const panels = useShopPanels(architecture, trace);
  return (
    <Run
      {...{ trace, at, hidden, panels, onTime }}
      title={`The workload with ${titles[architecture.name]}`}
    />
  );
}

/** The picture has room only for the clients with the most requests. “Requests” lists the requests of the others. */
const hidden = ['cem', 'zoe', 'admin'];

/** What a screen reader announces after a change: the setting, and the first answer of the table. */
function saying({ faults }: Setting, { run, answers }: Compared): string {
  const wrong = faults.length === 0 ? 'no faults' : faults.map((id) => faultChoices[id].words).join(', ');
  return `${titles[run.architecture.name]}, ${wrong}. ${measures[0]!.asks}: ${answers[0]!.text}.`;
}

/** How long a setting must stay unchanged before it appears in the address of the page, in milliseconds. */
const settle = 500;

/** Keeps the setting in the address of the page, once the reader has changed it. */
function useShopAddress(setting: Setting, on: boolean): void {
  useEffect(() => {
    if (!on) return;
    const timer = setTimeout(() => history.replaceState(history.state, '', shopHash(setting)), settle);
    return () => clearTimeout(timer);
  }, [setting, on]);
}
