import type { StoredVerdict } from './stored-verdict.ts';
import { readCodeHistory, deleteRedundantVersions } from './history-eviction.ts';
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
import { isSameVersion } from './code-versions.ts';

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
 * Merges a progress file into the store, atomically.
 *
 * @param batch a unique name for this import
 */
export function importIntoStore(
  store: VersionedStore,
  text: string,
  now: number,
  batch: string,
): ImportReport {
  const planned = plan(store, text);
  if ('kind' in planned) return planned;
  const { file, before, after } = planned;
  try {
    store.begin(batch, now);
    for (const [name, at, value] of newEntries(before, after)) store.put(name, at, batch, value);
  } catch {
    store.rollBack(batch);
    return rejected('There isn’t enough browser storage to import this file.');
  }
  store.commit(batch);
  if (after.name && !before.name) saveLearnerName(store, after.name);
  deleteRedundantVersions(store);
  return describeMerge(before, file, after);
}

const rejected = (problem: string): ImportReport => ({
  kind: 'refused',
  sentence: `${problem} Nothing was changed.`,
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
    const versions = readCodeHistory(store, subject);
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

/** The entries that are in `after` but not in `before`, as the store's name, time and value. */
function newEntries(before: ProgressData, after: ProgressData): [name: string, at: number, value: unknown][] {
  const newEntries: [string, number, unknown][] = [];
  for (const [section, kind] of [
    ['exercises', 'exercise'],
    ['examples', 'example'],
  ] as const) {
    for (const [id, { versions, graded }] of Object.entries(after[section])) {
      const had = ownProperty(before[section], id);
      for (const version of versions)
        if (!had?.versions.some((old) => isSameVersion(old, version)))
          newEntries.push([`${kind}:${id}`, version.at, version]);
      if (graded && graded !== had?.graded) newEntries.push([verdictKey(id), graded.at, graded]);
    }
  }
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
