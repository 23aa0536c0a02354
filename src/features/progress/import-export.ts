import type { StoredVerdict } from './stored-verdict.ts';
import { readCodeHistory, deleteRedundantVersions, writeWithEviction } from './history-eviction.ts';
import type { StoredValueGuard, VersionedStore } from './versioned-store.ts';
import {
  markAsImported,
  idsWithChangedCode,
  describeMerge,
  distinctRecords,
  mergeProgress,
  ownProperty,
  recordIdentity,
  type ImportReport,
} from './merge.ts';
import {
  isCodeVersion,
  isUnreadableRecord,
  isStoredVerdict,
  isStoredPrediction,
  parseProgressFile,
  toProgressFile,
  InvalidProgressError,
  type ProgressData,
  type ProgressFile,
  type SavedWork,
  type UnreadableRecord,
} from './progress-file.ts';
import { readLearnerName, saveLearnerName } from './learner-name.ts';
import { verdictKey, type CodeHistoryKey } from './read-progress.ts';
import { isReview, readReviews, reviewKey } from './review-attempts.ts';
import { isProtected, isSameVersion, compactHistory } from './code-versions.ts';
import { sameFiles } from './same-files.ts';
import { nextFileRecord } from './file-record.ts';

export const exportFromStore = (store: VersionedStore, now: number): ProgressFile =>
  toProgressFile(readAllProgress(store), now);

interface Plan {
  readonly file: ProgressFile;
  readonly before: ProgressData;
  readonly after: ProgressData;
}

function plan(store: VersionedStore, text: string): Plan | ImportReport {
  try {
    const file = parseProgressFile(text);
    const before = readAllProgress(store);
    return { file, before, after: mergeProgress(before, markAsImported(file, before)) };
  } catch (error) {
    if (error instanceof InvalidProgressError) return rejected(error.message);
    throw error;
  }
}

/**
 * The exercises and live examples whose code an import would change. It could be a stranger's code, so the
 * learner is asked first. Empty if the file is invalid.
 */
export function idsChangedByImport(store: VersionedStore, text: string): readonly string[] {
  const planned = plan(store, text);
  return 'kind' in planned ? [] : idsWithChangedCode(planned.before, planned.after);
}

/**
 * Merges a progress file into the store, atomically. If storage is short of room, routine versions are evicted, and
 * the file's older versions are stored as far as they fit.
 *
 * @param batch a unique name for this import
 * @param clone under `npm start`, the clone whose files should receive the imported code
 */
export function importIntoStore(
  store: VersionedStore,
  text: string,
  now: number,
  batch: string,
  clone?: string,
): ImportReport {
  const planned = plan(store, text);
  if ('kind' in planned) return planned;
  const { file, before, after } = planned;
  const { required, older } = newVersions(store, planned, clone);
  const put = ([name, at, value]: NewEntry) => store.put(name, at, batch, value);
  const writes = [...required, ...newRecords(before, after)].map((entry) => () => put(entry));
  if (!writeWithEviction(store, [() => store.begin(batch, now), ...writes], () => store.rollBack(batch)))
    return {
      ...rejected('There isn’t enough browser storage to import this file and keep your current code.'),
      isStorageFull: true,
    };
  let leftOut = 0;
  for (const entry of older) {
    try {
      put(entry);
    } catch {
      leftOut++;
    }
  }
  store.commit(batch);
  if (after.name && !before.name) saveLearnerName(store, after.name);
  deleteRedundantVersions(store);
  const report = describeMerge(before, file, after);
  const note = ` The browser’s storage had no room for ${leftOut} of the older versions, so keep the file.`;
  return leftOut === 0 ? report : { ...report, message: report.message + note };
}

const rejected = (problem: string) => ({
  kind: 'refused' as const,
  message: `${problem} Nothing was changed.`,
});

/** Reads all of the learner's work. */
function readAllProgress(store: VersionedStore): ProgressData {
  const ids = (prefix: string) => store.names(prefix).map((name) => name.slice(prefix.length));
  const all = <T>(ids: readonly string[], read: (id: string) => T | undefined): Record<string, T> =>
    Object.fromEntries(
      ids.flatMap((id) => {
        const value = read(id);
        return value === undefined ? [] : [[id, value]];
      }),
    );
  const work = (subject: CodeHistoryKey, graded?: StoredVerdict): SavedWork | undefined => {
    const versions = readCodeHistory(store, subject).map(({ file: _, ...version }) => version);
    return versions.length > 0 || graded ? { versions, ...(graded && { graded }) } : undefined;
  };
  const reviews = readReviews(store);
  const unreadable = readUnreadable(store);
  const name = readLearnerName(store).trim();
  return {
    ...(name && { name }),
    exercises: all([...ids('exercise:'), ...ids('verdict:')], (id) =>
      work(`exercise:${id}`, store.newest(verdictKey(id), isStoredVerdict)?.value),
    ),
    examples: all(ids('example:'), (id) => work(`example:${id}`)),
    predictions: all(ids('prediction:'), (id) => store.newest(`prediction:${id}`, isStoredPrediction)?.value),
    ...(Object.keys(reviews).length > 0 && { reviews }),
    ...(unreadable.length > 0 && { unreadable }),
  };
}

/**
 * The name under which imported unreadable records are stored. They don't go back under their own keys, or a
 * file could use them to change any stored value without the learner's confirmation.
 */
const importedUnreadable = 'unreadable';

/** By the part of a name before its colon. */
const guards: Readonly<Record<string, StoredValueGuard<unknown>>> = {
  exercise: isCodeVersion,
  example: isCodeVersion,
  verdict: isStoredVerdict,
  prediction: isStoredPrediction,
  review: isReview,
  [importedUnreadable]: isUnreadableRecord,
};

const rejectAll = (_value: unknown): _value is never => false;

function readUnreadable(store: VersionedStore): UnreadableRecord[] {
  return distinctRecords([
    ...store
      .names('')
      .flatMap((name) => store.rejected(name, ownProperty(guards, name.split(':')[0]!) ?? rejectAll)),
    ...store.read(importedUnreadable, isUnreadableRecord).map(({ value }) => value),
  ]);
}

type NewEntry = readonly [name: string, at: number, value: unknown];

/** The versions in `after` that aren't stored yet, including those that are only in memory. */
function newVersions(store: VersionedStore, { file, before, after }: Plan, clone: string | undefined) {
  const required: NewEntry[] = [];
  const older: NewEntry[] = [];
  for (const [section, kind] of [
    ['exercises', 'exercise'],
    ['examples', 'example'],
  ] as const) {
    for (const [id, { versions }] of Object.entries(after[section])) {
      const name = `${kind}:${id}`;
      const entries = store.read(name, isCodeVersion);
      const stored = compactHistory(
        entries.filter(({ key }) => !store.isHeld(key)).map(({ value }) => value),
      );
      const local = ownProperty(before[section], id)?.versions ?? [];
      const needed = [
        ...local.filter(isProtected),
        local.at(-1),
        ownProperty(file[section], id)?.versions.at(-1),
        versions.at(-1),
      ];
      for (const version of versions.toReversed()) {
        if (stored.some((old) => isSameVersion(old, version))) continue;
        const isSolution = kind === 'exercise' && version === versions.at(-1);
        const file = isSolution ? nextFileRecord(clone, entries.at(-1)?.value, version.files) : undefined;
        const isNeeded = needed.some((each) => each && sameFiles(each.files, version.files));
        (isNeeded ? required : older).push([name, version.at, { ...version, file }]);
      }
    }
  }
  return { required, older };
}

/** Everything but code that is in `after` and not in `before`. */
function newRecords(before: ProgressData, after: ProgressData): NewEntry[] {
  const newEntries: NewEntry[] = [];
  for (const [id, { graded }] of Object.entries(after.exercises))
    if (graded && graded !== ownProperty(before.exercises, id)?.graded)
      newEntries.push([verdictKey(id), graded.at, graded]);
  for (const [id, prediction] of Object.entries(after.predictions))
    if (ownProperty(before.predictions, id) !== prediction)
      newEntries.push([`prediction:${id}`, prediction.at, prediction]);
  for (const [card, reviews] of Object.entries(after.reviews ?? {}))
    for (const review of reviews)
      if (!ownProperty(before.reviews ?? {}, card)?.some(({ at }) => at === review.at))
        newEntries.push([reviewKey(card), review.at, review]);
  const known = new Set(before.unreadable?.map(recordIdentity));
  // These records have no time, so their position takes its place.
  for (const [index, record] of (after.unreadable ?? []).entries())
    if (!known.has(recordIdentity(record))) newEntries.push([importedUnreadable, index, record]);
  return newEntries;
}
