import type { VersionedStore } from './versioned-store.ts';
import { isVersion } from './progress-file.ts';
import type { Subject } from './read-progress.ts';
import { sameFiles } from './same-files.ts';
import { compact, expendable, leastTellingFirst, type Version } from './versions.ts';

/** The versions of a text, oldest first; the last one is what the editor shows. */
export const historyOf = (journal: VersionedStore, subject: Subject): Version[] =>
  compact(journal.read(subject, isVersion).map(({ value }) => value));

/**
 * `full`: the text is kept in this page only, until there is space. `forbidden`: the same, and there never will be.
 */
export type Saved = 'saved' | 'full' | 'forbidden';

/**
 * Stores a value. If there is no space, deletes old history; if that is not enough, keeps the value in this page only.
 */
export function store(
  journal: VersionedStore,
  name: string,
  at: number,
  session: string,
  value: unknown,
): Saved {
  const given: [string, string][] = [];
  const victims = leastMissed(journal);
  for (;;) {
    try {
      journal.put(name, at, session, value);
      journal.release();
      return journal.forbidden ? 'forbidden' : 'saved';
    } catch {
      const { value: key, done } = victims.next();
      if (done) {
        // Deleting history did not make enough space, so restore it.
        given.forEach(([key, text]) => journal.restore(key, text));
        journal.hold(name, at, session, value);
        return 'full';
      }
      given.push([key, journal.remove(key)]);
    }
  }
}

/** Deletes superfluous versions. Those that the next write makes superfluous stay until the write after it. */
export function sweep(journal: VersionedStore, subject?: Subject): void {
  for (const each of subject ? [subject] : subjects(journal))
    for (const key of [...journal.torn(each), ...entriesOf(journal, each).superfluous]) journal.remove(key);
}

/** The keys that may be deleted when storage is full: oldest history first, and never what an editor shows. */
function* leastMissed(journal: VersionedStore): Generator<string, undefined> {
  const all = subjects(journal).map((subject) => entriesOf(journal, subject));
  for (const { superfluous } of all) yield* superfluous;
  const keys = new Map(all.flatMap(({ entries }) => entries.map(({ key, value }) => [value, key] as const)));
  const versions = all.flatMap(({ history }) => expendable(history)).sort(leastTellingFirst);
  for (const version of versions) if (keys.has(version)) yield keys.get(version)!;
  return undefined;
}

/** The stored versions of a text, and the keys of those that add nothing to the history. */
function entriesOf(journal: VersionedStore, subject: Subject) {
  const entries = journal.read(subject, isVersion);
  const history = compact(entries.map(({ value }) => value));
  const made = history.filter((version) => !entries.some(({ value }) => value === version));
  const superfluous = entries
    .filter(({ value }) => !history.includes(value) && value !== entries.at(-1)!.value)
    // A mark and the time of a later, equal text together make one version, so both must be kept.
    .filter(({ value }) => !made.some(({ files }) => sameFiles(files, value.files)))
    .map(({ key }) => key);
  return { entries, history, superfluous };
}

const subjects = (journal: VersionedStore) =>
  [...journal.names('exercise:'), ...journal.names('example:')] as Subject[];
