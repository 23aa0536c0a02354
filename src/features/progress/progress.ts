import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import type { Files } from '../../grading/sandbox/runner.ts';
import { gradedAfter, type JudgedBy } from './graded.ts';
import { historyOf, store, sweep, type Saved } from './history.ts';
import type { Accept, VersionedStore } from './versioned-store.ts';
import type { ImportReport } from './merge.ts';
import { isGraded, isPrediction, isVersion, type ProgressFile } from './progress-file.ts';
import { createReading, pageJournal, predictionName, verdictName, type Subject } from './read-progress.ts';
import { sameFiles } from './same-files.ts';
import { changesBy, exportFrom, importInto } from './import-export.ts';
import { outranks, type Mark, type Version } from './versions.ts';

interface Options {
  readonly now?: () => number;
  /** Identifies this visit to the page; no two visits may share it. */
  readonly session?: string;
}

/**
 * Stores what the learner wrote, its verdicts, and its history. In a browser that forbids storage, everything works
 * except that nothing is remembered.
 */
export function createProgress(
  journal: VersionedStore,
  { now = Date.now, session = newSession() }: Options = {},
) {
  const read = createReading(journal);
  journal.rollBackAbandoned(now() - ABANDONED);

  const later = (than = 0) => Math.max(now(), than + 1);

  function append(name: string, at: number, value: unknown): Saved {
    const saved = store(journal, name, at, session, value);
    journal.tell();
    return saved;
  }

  /** Stores a value without a history: the previous one is deleted once the new one is stored. */
  function replace<T>(name: string, accept: Accept<T>, next: (at: number, before?: T) => T): Saved {
    const entries = journal.read(name, accept);
    for (const { key } of entries.slice(0, -1)) journal.remove(key);
    const at = later(entries.at(-1)?.at);
    return append(name, at, next(at, entries.at(-1)?.value));
  }

  return {
    ...read,

    /** The `session` of every version that is stored here. */
    session,

    history: (subject: Subject): Version[] => historyOf(journal, subject),

    /**
     * Stores a text as the one that the editor shows from now on. Edits without a pause between them become one
     * version.
     *
     * @param original the text in this edition of the course
     * @param writtenAt when the learner wrote it, if not now
     */
    save(subject: Subject, original: Files, files: Files, mark: Mark, writtenAt = now()): Saved {
      sweep(journal, subject);
      const history = historyOf(journal, subject);
      const newest = history.at(-1);
      const same = history.find((version) => sameFiles(version.files, files));
      const known = same && (outranks(same, mark) || (same.what === mark.what && mark.what !== 'checked'));
      if (known && same === newest)
        return journal.forbidden ? 'forbidden' : journal.full() ? 'full' : 'saved';
      const at = Math.max(writtenAt, (newest?.at ?? 0) + 2);
      const begins = !newest || (newest.what === 'original' && !sameFiles(newest.files, original));
      if (begins && mark.what !== 'original')
        append(subject, at - 1, { what: 'original', files: original, at: at - 1, session });
      return append(subject, at, { ...(known ? same : mark), files, at, session });
    },

    /** Puts a text into the history at a time in the past, before the one that the editor shows. */
    archive(subject: Subject, files: Files, at: number, mark: Mark): Saved {
      return append(subject, at, { ...mark, files, at, session });
    },

    /** Records that the learner has seen the changes of a new edition, and keeps the code. */
    acceptEdition(subject: Subject, original: Files): Saved {
      const newest = read.newest(subject);
      if (!newest) return 'saved';
      const at = later(newest.at);
      // Store the code first: if the tab dies between the two writes, the code is still what the editor shows.
      const saved = append(subject, at + 1, { ...newest, at: at + 1, session });
      append(subject, at, { what: 'original', files: original, at, session });
      return saved;
    },

    saveVerdict(exercise: ExerciseId, verdict: Verdict, by?: JudgedBy): Saved {
      const wasRight = journal
        .read(`exercise:${exercise}`, isVersion)
        .some(
          ({ value: { what, files } }) => what === 'solved' && by && Object.values(files).includes(by.answer),
        );
      return replace(verdictName(exercise), isGraded, (at, before) =>
        gradedAfter(before, verdict, at, by, wasRight),
      );
    },

    savePrediction: (lesson: string, id: string, answer: string): Saved =>
      replace(predictionName(lesson, id), isPrediction, (at) => ({ answer, at })),

    exportProgress: (): ProgressFile => exportFrom(journal, now()),

    /** The exercises and live examples whose code `importProgress` would change. */
    changesBy: (text: string): readonly string[] => changesBy(journal, text),

    /** Merges a progress file into the store, completely or not at all. */
    importProgress: (text: string): ImportReport => importInto(journal, text, now(), newSession()),
  };
}

export type Progress = ReturnType<typeof createProgress>;

/** An import takes less than a second; one that is still open after a minute was interrupted. */
const ABANDONED = 60_000;

const newSession = () => Math.random().toString(36).slice(2, 10);

let shared: Progress | undefined;

/** The page's own store. Not for rendering on the server, which has no stored work. */
export function progress(): Progress {
  return (shared ??= createProgress(pageJournal()));
}
