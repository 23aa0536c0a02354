import { useId, useState, type FormEvent } from 'react';
import { Button } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import styles from './Lab.module.css';

interface CommandFormProps {
  readonly label: string;
  /** Identifies the field for the lab's shortcuts. */
  readonly field: 'command' | 'line';
  readonly submitLabel: string;
  /** The initial text, which stays after it's submitted. Without it, the field is cleared. */
  readonly initial?: string;
  readonly placeholder?: string;
  /** Throws an Error with a message for the reader if the text is invalid. */
  readonly onSubmit: (text: string) => void;
}

/** A text field with a button, and the error of the last attempt. */
export function CommandForm({ label, field, submitLabel, initial, placeholder, onSubmit }: CommandFormProps) {
  const [text, setText] = useState(initial ?? '');
  const [problem, setProblem] = useState('');
  const [id, errorId] = [useId(), useId()];
  function submit(event: FormEvent) {
    event.preventDefault();
    try {
      onSubmit(text);
      if (initial === undefined) setText('');
      setProblem('');
    } catch (error) {
      setProblem((error as Error).message);
    }
  }
  return (
    <form className={styles.form} onSubmit={submit}>
      <label htmlFor={id}>{label}</label>
      <div>
        <Field
          id={id}
          data-field={field}
          value={text}
          placeholder={placeholder}
          aria-invalid={problem !== ''}
          aria-describedby={errorId}
          onChange={({ currentTarget }) => setText(currentTarget.value)}
        />
        <Button type="submit">{submitLabel}</Button>
      </div>
      <p id={errorId} className={styles.error} role="alert">
        {problem}
      </p>
    </form>
  );
}
