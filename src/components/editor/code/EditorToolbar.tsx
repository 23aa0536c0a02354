import type { ReactNode } from 'react';
import clsx from 'clsx';
import styles from './code.module.css';

/** The buttons below an editor. Without JavaScript, a notice replaces them. */
export function EditorToolbar({ className, children }: { className?: string; children: ReactNode }) {
  return (
    <>
      <noscript>
        <div className={className}>Enable JavaScript to edit and run this code.</div>
      </noscript>
      <div className={clsx(className, styles.controls)}>{children}</div>
    </>
  );
}
