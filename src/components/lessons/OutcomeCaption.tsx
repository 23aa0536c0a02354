import type { OutcomeDescription } from '../../figures/demos/describe-run.ts';
import styles from './OutcomeCaption.module.css';

/** The outcome, its cause and the next step, shown above a figure. */
export const OutcomeCaption = ({
  outcome: { headline, description, next },
}: {
  readonly outcome: OutcomeDescription;
}) => (
  <div className={styles.words}>
    <p className={styles.headline}>{headline}</p>
    <p>
      {description} {next && <b>{next}</b>}
    </p>
  </div>
);
