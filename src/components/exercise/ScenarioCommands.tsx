import { WithCode } from '../ui/WithCode.tsx';
import { scenarioCommands } from './scenario-command-help.ts';
import styles from './ScenarioCommands.module.css';

/** A reference list of the scenario language's commands. */
export const ScenarioCommands = () => (
  <dl className={styles.lines}>
    {scenarioCommands.map(([line, meaning]) => (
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
