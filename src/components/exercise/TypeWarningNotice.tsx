import type { TypeErrorSummary } from '../../grading/verdict/type-problems.ts';
import { Button } from '../ui/Button.tsx';
import styles from './TypeWarningNotice.module.css';

/** The first type error. It's below the editor, so that it never takes the place of a failure or a hint. */
export function TypeWarningNotice({
  summary: { count, place, line, message },
  onGoTo,
}: {
  readonly summary: TypeErrorSummary;
  readonly onGoTo: (line: number) => void;
}) {
  // It isn't a live region, because the editor announces type errors.
  return (
    <p className={styles.warning} role="note" aria-label="Type warning">
      <strong>Warning:</strong> {count}{' '}
      <Button variant="link" onClick={() => onGoTo(line)}>
        {place}
      </Button>
      : {message}
    </p>
  );
}
