import { useId, useSyncExternalStore } from 'react';
import { readLearnerName, saveLearnerName } from '../../features/progress/learner-name.ts';
import { maxNameLength } from '../../features/progress/progress-file.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import { Field } from '../ui/Field.tsx';
import styles from './Progress.module.css';

/** Edits the name in the learner's summary and exported files. */
export function NameField() {
  const id = useId();
  const name = useSyncExternalStore(
    subscribeToProgress,
    () => readLearnerName(sharedVersionedStore()),
    () => '',
  );
  return (
    <div className={styles.nameField}>
      <label htmlFor={id}>Your name (optional)</label>
      <Field
        id={id}
        value={name}
        maxLength={maxNameLength}
        autoComplete="name"
        autoCapitalize="words"
        onChange={({ target }) => saveLearnerName(sharedVersionedStore(), target.value)}
      />
    </div>
  );
}
