import type { Graded } from './graded.ts';
import { historyOf, sweep } from './history.ts';
import type { VersionedStore } from './versioned-store.ts';
import { asImported, codeChanges, describeMerge, merge, own, type ImportReport } from './merge.ts';
import {
  isGraded,
  isPrediction,
  parseProgressFile,
  progressFile,
  UnreadableProgress,
  type ProgressData,
  type ProgressFile,
  type SavedWork,
} from './progress-file.ts';
import { verdictName, type Subject } from './read-progress.ts';
import { readReviews, reviewName } from './reviews.ts';
import { isSameVersion } from './versions.ts';

export const exportFrom = (journal: VersionedStore, now: number): ProgressFile =>
  progressFile(kept(journal), now);

interface Plan {
  readonly file: ProgressFile;
  readonly before: ProgressData;
  readonly after: ProgressData;
}

function plan(journal: VersionedStore, text: string): Plan | ImportReport {
  try {
    const file = parseProgressFile(text);
    const before = kept(journal);
    return { file, before, after: merge(before, asImported(file, before)) };
  } catch (error) {
    if (error instanceof UnreadableProgress) return refused(error.message);
    throw error;
  }
}

/**
 * The exercises and live examples whose code an import would change. It can be a stranger's code, so the learner is asked before. None if
 * the file will be refused.
 */
export function changesBy(journal: VersionedStore, text: string): readonly string[] {
  const planned = plan(journal, text);
  return 'kind' in planned ? [] : codeChanges(planned.before, planned.after);
}

/** Merges a progress file into the journal, completely or not at all. @param batch a name that no other import has */
export function importInto(journal: VersionedStore, text: string, now: number, batch: string): ImportReport {
  const planned = plan(journal, text);
  if ('kind' in planned) return planned;
  const { file, before, after } = planned;
  try {
    journal.begin(batch, now);
    for (const [name, at, value] of news(before, after)) journal.put(name, at, batch, value);
  } catch {
    journal.rollBack(batch);
    return refused('There isn’t enough browser storage to import this file.');
  }
  journal.commit(batch);
  sweep(journal);
  return describeMerge(before, file, after);
}

const refused = (problem: string): ImportReport => ({
  kind: 'refused',
  sentence: `${problem} Nothing was changed.`,
});

/** Everything that the learner has done. */
function kept(journal: VersionedStore): ProgressData {
  const ids = (begin: string) => journal.names(begin).map((name) => name.slice(begin.length));
  const all = <T>(ids: readonly string[], read: (id: string) => T | undefined): Record<string, T> =>
    Object.fromEntries(
      ids.flatMap((id) => {
        const value = read(id);
        return value === undefined ? [] : [[id, value]];
      }),
    );
  const work = (subject: Subject, graded?: Graded): SavedWork | undefined => {
    const versions = historyOf(journal, subject);
    return versions.length > 0 || graded ? { versions, ...(graded && { graded }) } : undefined;
  };
  const reviews = readReviews(journal);
  return {
    exercises: all([...ids('exercise:'), ...ids('verdict:')], (id) =>
      work(`exercise:${id}`, journal.newest(verdictName(id), isGraded)?.value),
    ),
    examples: all(ids('example:'), (id) => work(`example:${id}`)),
    predictions: all(ids('prediction:'), (id) => journal.newest(`prediction:${id}`, isPrediction)?.value),
    ...(Object.keys(reviews).length > 0 && { reviews }),
  };
}

/** The entries that are in `after` but not in `before`, as the journal stores them: name, time, value. */
function news(before: ProgressData, after: ProgressData): [name: string, at: number, value: unknown][] {
  const news: [string, number, unknown][] = [];
  for (const [section, kind] of [
    ['exercises', 'exercise'],
    ['examples', 'example'],
  ] as const) {
    for (const [id, { versions, graded }] of Object.entries(after[section])) {
      const had = own(before[section], id);
      for (const version of versions)
        if (!had?.versions.some((old) => isSameVersion(old, version)))
          news.push([`${kind}:${id}`, version.at, version]);
      if (graded && graded !== had?.graded) news.push([verdictName(id), graded.at, graded]);
    }
  }
  for (const [id, prediction] of Object.entries(after.predictions))
    if (own(before.predictions, id) !== prediction)
      news.push([`prediction:${id}`, prediction.at, prediction]);
  for (const [card, reviews] of Object.entries(after.reviews ?? {}))
    for (const review of reviews)
      if (!own(before.reviews ?? {}, card)?.some(({ at }) => at === review.at))
        news.push([reviewName(card), review.at, review]);
  return news;
}
