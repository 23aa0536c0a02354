import { useState, useSyncExternalStore } from 'react';
import { isExportDue, disableExportReminder } from '../../../features/progress/export-reminder.ts';
import { subscribeToProgress } from '../../../features/progress/subscribe-to-progress.ts';
import { loadProgressStore } from '../../../features/progress/load-progress-store.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { downloadProgress } from './downloadProgress.ts';
import styles from './History.module.css';

/**
 * After a few solved exercises, suggests exporting a backup, until the learner exports one or dismisses the
 * reminder.
 */
export function ExportReminder() {
  const isDue = useSyncExternalStore(subscribeToProgress, isExportDue, () => false);
  const [isDismissed, setIsDismissed] = useState(false);
  if (!isDue || isDismissed) return null;

  async function save() {
    await downloadProgress(await loadProgressStore());
    setIsDismissed(true);
  }
  function dismiss() {
    disableExportReminder();
    setIsDismissed(true);
  }
  return (
    <aside className={styles.reminder} aria-label="Back up your progress">
      <p>
        Your solutions are stored only in this browser, which can delete them if you stay away for a week or
        clear its data. Export your progress to keep a backup.
      </p>
      <ButtonRow>
        <Button onClick={() => void save().catch(() => {})}>Export progress</Button>
        <Button onClick={dismiss}>Don’t remind me</Button>
      </ButtonRow>
    </aside>
  );
}
