import { architectureNames } from '../../systems/shop/architecture.ts';
import type { RunsByArchitecture } from '../../features/shop-comparison/comparison.ts';
import { longestWaitLabel, shopMetrics } from '../../features/shop-comparison/metrics.ts';
import { addressSources } from './architecture-descriptions.ts';
import { ArchitectureButton, type ArchitectureChoice } from './ArchitectureButton.tsx';
import styles from './ShippingDelayChart.module.css';

interface ShippingDelayChartProps extends ArchitectureChoice {
  readonly runs: RunsByArchitecture;
}

/** The wait that fills a bar. */
const fullBarMs = 600;
const row = shopMetrics.findIndex(({ label }) => label === longestWaitLabel);

/**
 * A bar chart of the slowest parcel's wait in each architecture. Clicking a name selects that architecture.
 */
export const ShippingDelayChart = ({ runs, architecture, onChoose }: ShippingDelayChartProps) => (
  <>
    <p className={styles.title}>{longestWaitLabel}</p>
    <ul className={`clean-list ${styles.waits}`}>
      {architectureNames.map((name) => {
        const text = runs.get(name)?.answers[row]?.text ?? '…';
        // “forever” fills the bar.
        const share = text === '…' ? 0 : Math.min(1, (Number.parseInt(text, 10) || fullBarMs) / fullBarMs);
        return (
          <li key={name}>
            <ArchitectureButton {...{ name, architecture, onChoose }} />
            <span>
              {addressSources[name]}
              <i style={{ width: `${share * 100}%` }} />
            </span>
            <b>{text}</b>
          </li>
        );
      })}
    </ul>
  </>
);
