import clsx from 'clsx';
import type { OutcomeDescription } from '../../demos/describe-run.ts';
import styles from './OutcomeCaption.module.css';

/** The outcome, its cause and the next step, shown above a figure. */
export const OutcomeCaption = ({
  outcome: { headline, sentence, next },
  className,
}: {
  readonly outcome: OutcomeDescription;
  readonly className?: string | undefined;
}) => (
  <div className={clsx(styles.words, className)}>
    <p className={styles.headline}>{headline}</p>
    <p>
      {sentence} {next && <b>{next}</b>}
    </p>
  </div>
);
