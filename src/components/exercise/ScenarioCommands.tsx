import { TextWithCode } from '../ui/TextWithCode.tsx';
import { scenarioCommandHelp } from './scenario-command-help.ts';
import styles from './ScenarioCommands.module.css';

/** A reference list of the scenario language's commands. */
export const ScenarioCommands = () => (
  <dl className={styles.lines}>
    {scenarioCommandHelp.map(([line, meaning]) => (
      <div key={line}>
        <dt>
          <code>{line}</code>
        </dt>
        <dd>
          <TextWithCode text={meaning} />
        </dd>
      </div>
    ))}
  </dl>
);
