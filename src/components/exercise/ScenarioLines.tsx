import { WithCode } from '../ui/WithCode.tsx';
import { scenarioLines } from './lines.ts';
import styles from './ScenarioLines.module.css';

/** The lines that one can write in a scenario. */
export const ScenarioLines = () => (
  <dl className={styles.lines}>
    {scenarioLines.map(([line, meaning]) => (
      <div key={line}>
        <dt>
          <code>{line}</code>
        </dt>
        <dd>
          <WithCode text={meaning} />
        </dd>
      </div>
    ))}
  </dl>
);
