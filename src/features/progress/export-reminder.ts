import { pageJournal, reading } from './read-progress.ts';

const setting = 'reminds-of-export';
const exportedAt = 'exported-at';
/** How many solved exercises a learner may lose without a reminder. */
const few = 2;

/** Whether the learner should be reminded to save a copy of the progress. */
export const isExportDue = (): boolean =>
  (reading().readSetting(setting) ?? true) &&
  reading()
    .readProgress()
    .filter(
      ({ outcome, touchedAt }) =>
        outcome === 'solved' && touchedAt > Number(pageJournal().readPlain(exportedAt)),
    ).length > few;

export const noteExport = (): void => pageJournal().writePlain(exportedAt, String(Date.now()));

export const stopReminding = (): void => reading().saveSetting(setting, false);
