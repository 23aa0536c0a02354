import { useState, type ReactNode } from 'react';
import styles from './ArchitectureComparison.module.css';

interface CollapsibleSectionProps {
  readonly title: string;
  readonly isOpen: boolean;
  readonly children: ReactNode;
}

/** A collapsible section whose contents are rendered only once it has been opened. */
export function CollapsibleSection({ title, isOpen, children }: CollapsibleSectionProps) {
  const [wasOpened, setOpened] = useState(isOpen);
  return (
    <details className={styles.fold} data-fold open={isOpen} onToggle={() => setOpened(true)}>
      <summary>{title}</summary>
      {wasOpened && children}
    </details>
  );
}
