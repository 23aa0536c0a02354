import { refreshSolutions } from '../../../features/progress/refresh-solutions.ts';
import type { ProgressStore } from '../../../features/progress/progress-store.ts';
import { progressFileName } from '../../../features/progress/progress-file.ts';
import { recordExportTime } from '../../../features/progress/export-reminder.ts';
import { saveAsFile } from '../../ui/saveAsFile.ts';
import { chapters } from '../course-data.ts';

/** Saves all progress as a download that “Import progress” can read. @returns the file's name */
export async function downloadProgress(store: ProgressStore): Promise<string> {
  // An export can be the last chance to save the browser's copy, so nothing prevents it.
  await refreshSolutions(chapters.flatMap(({ exercises }) => exercises.map(({ id }) => id))).catch(() => {});
  recordExportTime();
  const file = store.exportProgress();
  return saveAsFile({
    name: progressFileName(file),
    content: `${JSON.stringify(file, null, 2)}\n`,
    type: 'application/json',
  });
}
