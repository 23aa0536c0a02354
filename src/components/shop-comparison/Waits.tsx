import { architectures, type ArchitectureName } from '../../systems/shop/architecture.ts';
import type { Runs } from '../../features/shop-comparison/comparison.ts';
import { longestWait, measures } from '../../features/shop-comparison/measures.ts';
import { titles } from './about.ts';
import styles from './Waits.module.css';

interface WaitsProps {
  readonly runs: Runs;
  /** The selected architecture. */
  readonly architecture: ArchitectureName;
  readonly onChoose?: (architecture: ArchitectureName) => void;
}

/** A full bar, in milliseconds. */
const longest = 600;
const row = measures.findIndex(({ asks }) => asks === longestWait);

/** How long the slowest parcel waits in each shop. A press on its name selects a shop. */
export const Waits = ({ runs, architecture, onChoose }: WaitsProps) => (
  <>
    <p className={styles.title}>{longestWait}</p>
    <ul className={styles.waits}>
      {architectures.map((name) => {
        const text = runs.get(name)?.answers[row]?.text ?? '…';
        // “forever” fills the bar.
        const share = text === '…' ? 0 : Math.min(1, (Number.parseInt(text, 10) || longest) / longest);
        return (
          <li key={name}>
            {onChoose ? (
              <button type="button" aria-pressed={name === architecture} onClick={() => onChoose(name)}>
                {titles[name]}
              </button>
            ) : (
              titles[name]
            )}
            <span>
              <i style={{ width: `${share * 100}%` }} data-long={share > 0.25 || undefined} />
            </span>
            <b>{text}</b>
          </li>
        );
      })}
    </ul>
  </>
);
