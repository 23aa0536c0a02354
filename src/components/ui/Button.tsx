import clsx from 'clsx';
import type { ComponentProps } from 'react';
import styles from './Button.module.css';

interface ButtonProps extends ComponentProps<'button'> {
  /** `primary` is for the most important button, `link` for one within text. */
  readonly variant?: 'plain' | 'primary' | 'link';
}

export const Button = ({ variant = 'plain', className, ...props }: ButtonProps) => (
  <button
    type="button"
    {...props}
    className={clsx(variant !== 'link' && styles.button, variant !== 'plain' && styles[variant], className)}
  />
);

/** A drop-down list that looks like a button. */
export const Select = ({ className, ...props }: ComponentProps<'select'>) => (
  <select {...props} className={clsx(styles.button, className)} />
);

export const ButtonRow = ({ className, ...props }: ComponentProps<'div'>) => (
  <div {...props} className={clsx(styles.row, className)} />
);

/** Two buttons with one border between them. */
export const JoinedButtonPair = ({ className, ...props }: ComponentProps<'div'>) => (
  <div {...props} className={clsx(styles.joined, className)} />
);
