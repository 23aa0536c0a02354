import clsx from 'clsx';
import type { ComponentProps } from 'react';
import styles from './Checkbox.module.css';

interface CheckboxProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly onChange: (checked: boolean) => void;
  /** Explains what it does, if its name is not enough. */
  readonly description?: string;
}

export const Checkbox = ({ children, description, onChange, className, ...props }: CheckboxProps) => (
  <label className={clsx(styles.checkbox, className)}>
    {/* Without `autoComplete`, Firefox restores a control after a reload, but not the state that it shows. */}
    <input
      type="checkbox"
      autoComplete="off"
      {...props}
      onChange={({ currentTarget }) => onChange(currentTarget.checked)}
    />{' '}
    {description === undefined ? (
      children
    ) : (
      <span className={styles.description}>
        <b>{children}</b> {description}
      </span>
    )}
  </label>
);
