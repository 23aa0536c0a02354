import { useCallback, useEffect, useId, useState } from 'react';
import { architectureNames, type ArchitectureName } from '../../systems/shop/architecture.ts';

import type { Time } from '../../sim/index.ts';
import type { MeasuredRun } from '../../features/shop-comparison/comparison.ts';
import { shopHash } from '../../features/shop-comparison/settings-url-hash.ts';
import { shopMetrics } from '../../features/shop-comparison/metrics.ts';
import {
  faultChoices,
  initialFault,
  toggleFault,
  type FaultId,
  type ShopSettings,
} from '../../features/shop-comparison/settings.ts';
import { Announcer } from '../figures/inspector/Announcer.tsx';
import { Panel } from '../ui/Panel.tsx';
import { TabList } from '../ui/Tabs.tsx';
import {
  architectureDescriptions,
  midSentenceArchitectureTitle,
  architectureTitles,
} from './architecture-descriptions.ts';
import { FaultSwitch } from './FaultSwitch.tsx';
import { FaultsPanel } from './FaultsPanel.tsx';
import { CollapsibleSection } from './CollapsibleSection.tsx';

import { MetricsTable } from './MetricsTable.tsx';
import { LogReplayPanel } from './LogReplayPanel.tsx';
import { WorkloadRun } from './WorkloadRun.tsx';
import { useComparison } from './useComparison.ts';
import { ShippingDelayChart } from './ShippingDelayChart.tsx';
import styles from './ArchitectureComparison.module.css';

interface ComparisonProps {
  readonly initial: ShopSettings;
  /** Whether the settings came from a link. If so, all sections start expanded. */
  readonly isLinked: boolean;
}

/**
 * One workload with the same faults on five architectures: the run of one of them, and the measurements of
 * all.
 */
export function ArchitectureComparison({ initial, isLinked }: ComparisonProps) {
  const [setting, setSetting] = useState(initial);
  const [touched, setTouched] = useState(false);
  const { architecture, faults, seed } = setting;
  const change = useCallback((to: (setting: ShopSettings) => ShopSettings) => {
    setTouched(true);
    setSetting(to);
  }, []);
  const onToggle = (fault: FaultId) => change((setting) => toggleFault(setting, fault));
  const onChoose = (architecture: ArchitectureName) => change((setting) => ({ ...setting, architecture }));
  const onTime = useCallback((at: Time) => setSetting((setting) => ({ ...setting, at })), []);
  const { runs, shown, isFresh } = useComparison(setting);
  useSettingsInUrl(setting, touched);
  const id = useId();

  return (
    <div className={styles.comparison} data-ready={isFresh || undefined}>
      <Panel className={styles.settings} aria-label="Time to ship">
        <FaultSwitch fault={initialFault} {...{ faults, onToggle }} />
        <ShippingDelayChart {...{ runs, architecture, onChoose }} />
      </Panel>
      <CollapsibleSection
        title={`Step through the run (${midSentenceArchitectureTitle(architecture)})`}
        isOpen={isLinked}
      >
        <Panel aria-label="A run of the workload">
          <TabList
            id={id}
            label="Architecture"
            names={architectureNames.map((name) => architectureTitles[name])}
            open={architectureNames.indexOf(architecture)}
            onOpen={(tab) => onChoose(architectureNames[tab]!)}
          />
          <div id={id} role="tabpanel" aria-labelledby={`${id}${architectureTitles[architecture]}`}>
            <p className={styles.about}>{architectureDescriptions[architecture]}</p>
            <div className={styles.run}>
              {shown && <WorkloadRun run={shown.run} at={setting.at ?? undefined} onTime={onTime} />}
            </div>
          </div>
        </Panel>
      </CollapsibleSection>
      <CollapsibleSection
        title={`Replay the log (${midSentenceArchitectureTitle(architecture)})`}
        isOpen={isLinked}
      >
        {shown && <LogReplayPanel run={shown.run} at={setting.at} />}
      </CollapsibleSection>
      <CollapsibleSection title="More faults" isOpen={isLinked}>
        <FaultsPanel
          {...{ faults, seed, onToggle }}
          onSeed={(seed) => change((setting) => ({ ...setting, seed }))}
        />
      </CollapsibleSection>
      <CollapsibleSection title="All measurements" isOpen={isLinked}>
        <MetricsTable {...{ runs, architecture, onChoose }} isStale={!isFresh} />
      </CollapsibleSection>
      <Announcer sentence={touched && isFresh && shown ? announcement(setting, shown) : ''} />
    </div>
  );
}

/** What a screen reader announces after a change: the setting, and the first answer of the table. */
function announcement({ faults }: ShopSettings, { run, answers }: MeasuredRun): string {
  const faultList = faults.length === 0 ? 'no faults' : faults.map((id) => faultChoices[id].label).join(', ');
  return `${architectureTitles[run.architecture.name]}, ${faultList}. ${shopMetrics[0]!.label}: ${answers[0]!.text}.`;
}

/** How long the settings must stay unchanged before they're written to the URL. */
const urlDebounceMs = 500;

/** Keeps the settings in the URL's hash, once the reader has changed them. */
function useSettingsInUrl(setting: ShopSettings, on: boolean): void {
  useEffect(() => {
    if (!on) return;
    const timer = setTimeout(() => history.replaceState(history.state, '', shopHash(setting)), urlDebounceMs);
    return () => clearTimeout(timer);
  }, [setting, on]);
}
