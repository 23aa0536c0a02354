import { useState, type ReactNode } from 'react';
import styles from './Comparison.module.css';

interface FoldProps {
  readonly title: string;
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

/** A part of the comparison that the first question does not need. It is made when the reader first opens it. */
export function Fold({ title, isOpen, children }: FoldProps) {
  const [isMade, setMade] = useState(isOpen);
  return (
    <details className={styles.fold} data-fold open={isOpen} onToggle={() => setMade(true)}>
      <summary>{title}</summary>
      {isMade && children}
    </details>
  );
}
