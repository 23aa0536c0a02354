import clsx from 'clsx';
import type { ComponentProps } from 'react';
import styles from './Panel.module.css';

/** A bordered box on the page, such as an example, a figure or a section of the lab. */
export const Panel = ({ className, ...props }: ComponentProps<'section'>) => (
  <section {...props} className={clsx(styles.panel, className)} />
);
