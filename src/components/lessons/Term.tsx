import { useId, type ReactNode } from 'react';
import styles from './Term.module.css';

interface TermProps {
  readonly word: string;
  /** The punctuation on each side of the word. Browsers can break a line next to a button, so the term keeps them together. */
  readonly before: string;
  readonly after: string;
  /** The definition. */
  readonly children: ReactNode;
}

/**
 * A glossary term with its definition in a native popover, which works without JavaScript.
 * src/plugins/markdown/remark-terms.ts inserts it at the term's first use.
 */
export function Term({ word, before, after, children }: TermProps) {
  const meaning = useId();
  return (
    <>
      <span className={styles.unbroken}>
        {before}
        <button type="button" className={`clean-btn ${styles.term}`} popoverTarget={meaning}>
          {word}
        </button>
        {after}
      </span>
      <span id={meaning} className={styles.meaning} popover="auto" role="note">
        {children}
      </span>
    </>
  );
}
