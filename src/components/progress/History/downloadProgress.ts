import { refreshProgress } from '../../../features/progress/refresh-solutions.ts';
import type { ProgressStore } from '../../../features/progress/progress-store.ts';
import { progressFileName, type ProgressFile } from '../../../features/progress/progress-file.ts';
import { recordExportTime } from '../../../features/progress/export-reminder.ts';
import { saveAsFile } from '../../ui/saveAsFile.ts';

/** Saves all progress as a download that “Import progress” can read. @returns the file's name */
export const downloadProgress = async (store: ProgressStore): Promise<string> =>
  saveProgressFile(await exportCurrentProgress(store));

/** All progress, including what has changed on disk under `npm start`. */
export async function exportCurrentProgress(store: ProgressStore): Promise<ProgressFile> {
  // An export can be the last chance to save the browser's copy, so nothing prevents it.
  await refreshProgress().catch(() => {});
  return store.exportProgress();
}

/** @returns the download's name */
export function saveProgressFile(file: ProgressFile): string {
  recordExportTime();
  return saveAsFile({
    name: progressFileName(file),
    content: `${JSON.stringify(file, null, 2)}\n`,
    type: 'application/json',
  });
}
