import type { ProgressStore } from '../../../features/progress/progress-store.ts';
import { recordExportTime } from '../../../features/progress/export-reminder.ts';
import { saveAsFile } from '../../ui/saveAsFile.ts';

/** Saves all progress as a download that “Import progress” can read. @returns the file's name */
export function downloadProgress(store: ProgressStore): string {
  recordExportTime();
  return saveAsFile({
    name: `lockstep-progress-${new Date().toISOString().slice(0, 10)}.json`,
    content: `${JSON.stringify(store.exportProgress(), null, 2)}\n`,
    type: 'application/json',
  });
}
