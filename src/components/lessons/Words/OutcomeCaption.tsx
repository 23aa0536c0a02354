import clsx from 'clsx';
import type { Told } from '../../../demos/describe.ts';
import styles from './OutcomeCaption.module.css';

/** What a picture has come to, above it. */
export const Words = ({
  told: { headline, sentence, next },
  className,
}: {
  readonly told: Told;
  readonly className?: string | undefined;
}) => (
  <div className={clsx(styles.words, className)}>
    <p className={styles.headline}>{headline}</p>
    <p>
      {sentence} {next && <b>{next}</b>}
    </p>
  </div>
);
