import { sharedVersionedStore, progressReader } from './read-progress.ts';

const setting = 'export-reminder';
const exportedAt = 'exported-at';
/** The reminder appears when more than this many exercises were solved since the last export. */
const maxUnexported = 2;

/** Whether the learner should be reminded to save a copy of the progress. */
export const isExportDue = (): boolean =>
  (progressReader().readSetting(setting) ?? true) &&
  progressReader()
    .readProgress()
    .filter(
      ({ status, touchedAt }) =>
        status.kind === 'solved' && touchedAt > Number(sharedVersionedStore().readPlain(exportedAt)),
    ).length > maxUnexported;

export const recordExportTime = (): void => sharedVersionedStore().writePlain(exportedAt, String(Date.now()));

export const disableExportReminder = (): void => progressReader().saveSetting(setting, false);
