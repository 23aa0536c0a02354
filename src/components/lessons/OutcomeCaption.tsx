import type { OutcomeDescription } from '../../figures/demos/describe-run.ts';
import styles from './OutcomeCaption.module.css';

/** The outcome, its cause and the next step, shown above a figure. */
export const OutcomeCaption = ({
  outcome: { headline, sentence, next },
}: {
  readonly outcome: OutcomeDescription;
}) => (
  <div className={styles.words}>
    <p className={styles.headline}>{headline}</p>
    <p>
      {sentence} {next && <b>{next}</b>}
    </p>
  </div>
);
