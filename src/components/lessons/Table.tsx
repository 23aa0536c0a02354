import type { ComponentProps } from 'react';
import { useFocusableWhenOverflowing } from './Figure.tsx';
import styles from './lesson.module.css';

/** A Markdown table. It scrolls horizontally if it's wider than the page. */
export const Table = (props: ComponentProps<'table'>) => (
  <table {...props} ref={useFocusableWhenOverflowing<HTMLTableElement>()} className={styles.table} />
);
