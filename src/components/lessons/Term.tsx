import { useId, type ReactNode } from 'react';
import styles from './Term.module.css';

/**
 * A glossary term with its definition in a native popover, which works without JavaScript.
 * src/plugins/remark-terms.ts inserts it at the term's first use.
 */
export function Term({ word, children }: { word: string; children: ReactNode }) {
  const meaning = useId();
  return (
    <>
      <button type="button" className={styles.term} popoverTarget={meaning}>
        {word}
      </button>
      <span id={meaning} className={styles.meaning} popover="auto" role="note">
        {children}
      </span>
    </>
  );
}
