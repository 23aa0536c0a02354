import type { ExerciseId, Outcome, Verdict } from '../../grading/verdict/verdict.ts';
import type { Files } from '../../grading/sandbox/runner.ts';
import { corePath } from '../course/core-page.ts';
import { storedLessonName } from '../course/renamed.ts';
import { answerId } from './answer-id.ts';
import { isSolved } from './graded.ts';
import { createVersionedStore, type VersionedStore } from './versioned-store.ts';
import { isGraded, isPrediction, isVersion } from './progress-file.ts';
import { browserStorage } from './storage.ts';

/** Something with a text and a history: an exercise, or a live example as `chapter/lesson#entry file`. */
export type Subject = `exercise:${ExerciseId}` | `example:${string}`;

export interface ExerciseProgress {
  readonly exercise: ExerciseId;
  readonly outcome: Outcome;
  readonly passed: number;
  readonly total: number;
  /** Milliseconds since 1970. */
  readonly touchedAt: number;
}

export const verdictName = (exercise: ExerciseId) => `verdict:${exercise}`;
export const predictionName = (lesson: string, id: string) => `prediction:${lesson}#${id}`;

/**
 * The name under which work in a lesson is stored, the same on every site and in every edition:
 * `/base/chapter/lesson/` → `chapter/lesson`, or the lesson's first name if it was renamed.
 */
export const lessonOf = (pathname: string) =>
  pathname.endsWith(corePath)
    ? corePath.slice(1, -1)
    : storedLessonName(pathname.split('/').filter(Boolean).slice(-2).join('/'));

/**
 * The part of the progress store that reads: all that a page needs to render. The part that writes loads with the
 * editor, from progress.ts.
 */
export function createReading(journal: VersionedStore) {
  const newest = (subject: Subject) => journal.newest(subject, isVersion)?.value;
  const graded = (exercise: ExerciseId) => journal.newest(verdictName(exercise), isGraded)?.value;
  return {
    newest,

    /** The files as the learner left them. @param original the files as the course provides them */
    readFiles(subject: Subject, original: Files): Files {
      const version = newest(subject);
      if (!version || version.what === 'original') return original;
      return Object.fromEntries(
        Object.entries(original).map(([path, text]) => [path, version.files[path] ?? text]),
      );
    },

    readGraded: graded,
    readVerdict: (exercise: ExerciseId): Verdict | undefined => graded(exercise)?.verdict,

    /** The ID of the answer that the learner chose. */
    readPrediction(lesson: string, id: string): string | undefined {
      const stored = journal.newest(predictionName(lesson, id), isPrediction)?.value.answer;
      return stored === undefined ? undefined : answerId(stored);
    },

    /** Every exercise that the learner has worked on, latest first. */
    readProgress(): ExerciseProgress[] {
      const ids = ['exercise:', 'verdict:'].flatMap((begin) =>
        journal.names(begin).map((name) => name.slice(begin.length)),
      );
      return [...new Set(ids)]
        .flatMap((exercise) => {
          const version = newest(`exercise:${exercise}`);
          const last = graded(exercise);
          if (!version && !last) return [];
          const { passed = 0, total = 0 } = last?.verdict ?? {};
          const outcome = isSolved(last) ? 'solved' : (last?.verdict.outcome ?? 'not-started');
          const touchedAt = Math.max(version?.at ?? 0, last?.at ?? 0);
          return [{ exercise, outcome, passed, total, touchedAt }];
        })
        .sort((a, b) => b.touchedAt - a.touchedAt);
    },

    /** A preference in this browser, such as whether an example runs while the reader types. */
    readSetting(name: string): boolean | undefined {
      const text = journal.readPlain(`setting:${name}`);
      return text === null ? undefined : text === 'true';
    },

    saveSetting: (name: string, value: boolean): void => journal.writePlain(`setting:${name}`, String(value)),

    /** The size that the learner gave a pane, in percent. Undefined if it has its default size. */
    readPaneSize: (name: string): number | undefined =>
      Number(journal.readPlain(`setting:pane-${name}`)) || undefined,

    savePaneSize: (name: string, percent: number | undefined): void =>
      journal.writePlain(`setting:pane-${name}`, String(percent ?? '')),

    /** Reads again what other tabs have stored, because a frozen page got no notifications. */
    refresh: journal.refresh,

    /**
     * Calls the listener after every change, with `true` if another tab made it. @returns a function that
     * unsubscribes
     */
    subscribe: journal.subscribe,
  };
}

export type Reading = ReturnType<typeof createReading>;

let journal: VersionedStore | undefined;
let shared: Reading | undefined;

/** The page's own journal. Not for rendering on the server, which has no stored work. */
export const pageJournal = (): VersionedStore => (journal ??= createVersionedStore(browserStorage()));

/** The page's own reader of the journal. */
export const reading = (): Reading => (shared ??= createReading(pageJournal()));
