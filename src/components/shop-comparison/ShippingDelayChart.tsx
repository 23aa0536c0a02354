import { architectureNames, type ArchitectureName } from '../../systems/shop/architecture.ts';
import type { RunsByArchitecture } from '../../features/shop-comparison/comparison.ts';
import { longestWaitLabel, shopMetrics } from '../../features/shop-comparison/metrics.ts';
import { addressSources, architectureTitles } from './architecture-descriptions.ts';
import styles from './ShippingDelayChart.module.css';

interface ShippingDelayChartProps {
  readonly runs: RunsByArchitecture;
  /** The selected architecture. */
  readonly architecture: ArchitectureName;
  readonly onChoose?: (architecture: ArchitectureName) => void;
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
    <ul className={styles.waits}>
      {architectureNames.map((name) => {
        const text = runs.get(name)?.answers[row]?.text ?? '…';
        // “forever” fills the bar.
        const share = text === '…' ? 0 : Math.min(1, (Number.parseInt(text, 10) || fullBarMs) / fullBarMs);
        return (
          <li key={name}>
            {onChoose ? (
              <button type="button" aria-pressed={name === architecture} onClick={() => onChoose(name)}>
                {architectureTitles[name]}
              </button>
            ) : (
              architectureTitles[name]
            )}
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
