import clsx from 'clsx';
import Link, { type Props } from '@docusaurus/Link';
import styles from './Button.module.css';

/** A link that looks like a button. */
export const ButtonLink = ({
  variant = 'plain',
  className,
  ...props
}: Props & { variant?: 'plain' | 'primary' }) => (
  <Link
    {...props}
    className={clsx(styles.button, styles.asLink, variant === 'primary' && styles.primary, className)}
  />
);
