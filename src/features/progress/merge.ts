import type { Graded } from './graded.ts';
import type { ProgressData, Review, SavedWork } from './progress-file.ts';
import { hasAccepted, isSolved, nameOfText } from './graded.ts';
import { sameFiles } from './same-files.ts';
import { compact, type Version } from './versions.ts';

/**
 * Merges the work stored here with work from elsewhere. No text is lost: the histories are united, and the text that
 * the editor no longer shows stays in the history. The editor shows the side that was developed from the other; if
 * neither was, the later edit. Merging the same work again changes nothing.
 */
export function merge(mine: ProgressData, theirs: ProgressData): ProgressData {
  const reviews = union(mine.reviews ?? {}, theirs.reviews ?? {}, mergeReviews);
  return {
    exercises: union(mine.exercises, theirs.exercises, mergeWork),
    examples: union(mine.examples, theirs.examples, mergeWork),
    predictions: union(mine.predictions, theirs.predictions, (a, b) => (b.at > a.at ? b : a)),
    ...(Object.keys(reviews).length > 0 && { reviews }),
  };
}

function mergeReviews(mine: readonly Review[], theirs: readonly Review[]): readonly Review[] {
  const known = new Set(mine.map(({ at }) => at));
  return [...mine, ...theirs.filter(({ at }) => !known.has(at))].toSorted((one, other) => one.at - other.at);
}

function mergeWork(mine: SavedWork, theirs: SavedWork): SavedWork {
  const versions = mergeVersions(mine.versions, theirs.versions);
  const newer = betterDocumented(mine.graded, theirs.graded);
  const isForgotten = !isSolved(newer) && (isSolved(mine.graded) || isSolved(theirs.graded));
  const graded: Graded | undefined = isForgotten
    ? newer === mine.graded
      ? withSolvedMark(mine, theirs)
      : withSolvedMark(theirs, mine)
    : newer;
  return { versions: markReplaced(mine.versions.at(-1), versions), ...(graded && { graded }) };
}

/** The newer side's verdict, with the solved mark of the older side. If both judged the same text, the suite got stricter. */
function withSolvedMark(newer: SavedWork, older: SavedWork): Graded {
  // A millisecond later, so that it replaces the stored verdict instead of tying with it.
  const graded = { ...newer.graded!, at: newer.graded!.at + 1 };
  const textsOf = (versions: readonly Version[]) => versions.flatMap(({ files }) => Object.values(files));
  // The command line doesn't record which text it judged, but labels it in the history.
  const judged =
    graded.text === undefined
      ? textsOf(newer.versions.filter(({ what }) => what === 'checked')).at(-1)
      : textsOf(newer.versions).find((text) => nameOfText(text) === graded.text);
  const isStricter =
    judged !== undefined &&
    (graded.suite === undefined || graded.suite !== older.graded?.suite) &&
    (hasAccepted(older.graded, judged) ||
      textsOf(older.versions.filter(({ what }) => what === 'solved')).includes(judged));
  return isStricter
    ? { ...graded, text: nameOfText(judged), solvedBefore: 'an earlier suite' }
    : { ...graded, solvedBefore: 'another answer' };
}

/**
 * The histories tell which side was developed from the other: a text that the other side already knows is the older
 * one. If neither was, an edit is shown rather than a stub, and else the later edit.
 */
function mergeVersions(mine: readonly Version[], theirs: readonly Version[]): Version[] {
  const all = compact([...mine, ...theirs]);
  const [here, there, last] = [mine.at(-1), theirs.at(-1), all.at(-1)];
  if (!here || !there || here.at === there.at) return all;
  const [knowMine, knowTheirs] = [isIn(theirs, here), isIn(mine, there)];
  const [isStub, isTheirStub] = [here.what === 'original', there.what === 'original'];
  const isMine =
    knowMine !== knowTheirs ? knowTheirs : isStub !== isTheirStub ? isTheirStub : here.at > there.at;
  const shown = isMine ? here : there;
  // A file that a tool gave a new date has the latest version, but not an edit.
  return sameFiles(shown.files, last!.files) ? all : compact([...all, { ...shown, at: last!.at + 1 }]);
}

const isIn = (versions: readonly Version[], { files }: Version): boolean =>
  versions.some((version) => sameFiles(version.files, files));

/**
 * Marks the text that the editor showed before the import, which would otherwise look like any other edit in the
 * history.
 */
function markReplaced(shown: Version | undefined, versions: readonly Version[]): Version[] {
  return versions.map((version) =>
    shown && version !== versions.at(-1) && isEdit(version) && sameFiles(version.files, shown.files)
      ? { ...version, what: 'before-import' }
      : version,
  );
}

/** The newer verdict; of two with the same time, the one with more tests. */
function betterDocumented(mine: Graded | undefined, theirs: Graded | undefined): Graded | undefined {
  if (!mine || !theirs) return mine ?? theirs;
  if (mine.at !== theirs.at) return mine.at > theirs.at ? mine : theirs;
  return theirs.verdict.tests.length > mine.verdict.tests.length ? theirs : mine;
}

/**
 * Labels a file's versions for this history: an edit that is new here becomes `imported`, while a check or a solution
 * keeps its label.
 */
export function asImported(file: ProgressData, here: ProgressData): ProgressData {
  const all = (works: ProgressData['exercises'], mine: ProgressData['exercises']) =>
    Object.fromEntries(
      Object.entries(works).map(([id, work]) => {
        const known = own(mine, id)?.versions ?? [];
        const versions = work.versions.map(({ session: _, ...version }): Version =>
          isEdit(version) && !isIn(known, version) ? { ...version, what: 'imported' } : version,
        );
        return [id, { ...work, versions }];
      }),
    );
  return {
    exercises: all(file.exercises, here.exercises),
    examples: all(file.examples, here.examples),
    predictions: file.predictions,
    ...(file.reviews && { reviews: file.reviews }),
  };
}

export type ImportReport =
  | {
      readonly kind: 'imported';
      /** Exercises and live examples that had no work here. */
      readonly added: readonly string[];
      /** Those that now show the file's newer code; the code from here is in their history. */
      readonly replaced: readonly string[];
      /** Those whose code was kept because it is newer; the file's code is in their history. */
      readonly stayed: readonly string[];
      readonly sentence: string;
    }
  | { readonly kind: 'refused'; readonly sentence: string };

/** @param after the result of `merge(before, file)` */
export function describeMerge(before: ProgressData, file: ProgressData, after: ProgressData): ImportReport {
  const groups: Record<'added' | 'replaced' | 'stayed' | 'same', string[]> = {
    added: [],
    replaced: [],
    stayed: [],
    same: [],
  };
  for (const section of ['exercises', 'examples'] as const) {
    for (const [id, theirs] of Object.entries(file[section])) {
      const shown = (work: SavedWork | undefined) => work?.versions.at(-1)?.files;
      const [was, is] = [shown(own(before[section], id)), shown(own(after[section], id))];
      const brought = shown(theirs);
      if (!was) groups[own(before[section], id) ? 'replaced' : 'added'].push(id);
      else if (!sameFiles(was, is!)) groups.replaced.push(id);
      else if (brought && !sameFiles(was, brought)) groups.stayed.push(id);
      else groups.same.push(id);
    }
  }
  const hasAnswers = [file.predictions, file.reviews ?? {}].some((each) => Object.keys(each).length > 0);
  const { same: _, ...report } = groups;
  return { kind: 'imported', ...report, sentence: inWords(groups, hasAnswers) };
}

function inWords(
  groups: Record<'added' | 'replaced' | 'stayed' | 'same', string[]>,
  hasAnswers: boolean,
): string {
  const { added, replaced, stayed, same } = groups;
  const said = [
    [added, 'added'],
    [replaced, 'updated from the file (your older code is in the history)'],
    [stayed, 'kept because your code is newer (the file’s code is in the history)'],
    [same, 'unchanged'],
  ] as const;
  const parts = said.flatMap(([ids, words]) => (ids.length > 0 ? [`${ids.length} ${words}`] : []));
  if (parts.length === 0 && hasAnswers)
    return 'Imported your predictions and review answers. The file contains no code.';
  return parts.length === 0
    ? 'The file contains no work on any exercise or example.'
    : `Imported. Exercises and examples in the file: ${parts.join('; ')}.`;
}

/** The exercises and live examples whose editor shows other code after an import. @param after the result of `merge` */
export const codeChanges = (before: ProgressData, after: ProgressData): readonly string[] =>
  (['exercises', 'examples'] as const).flatMap((section) =>
    Object.entries(after[section]).flatMap(([id, work]) => {
      const [was, is] = [written(own(before[section], id)), written(work)];
      return is && !(was && sameFiles(was, is)) ? [id] : [];
    }),
  );

/** What the learner's editor shows, unless it is the course's own text. */
function written(work: SavedWork | undefined): Version['files'] | undefined {
  const shown = work?.versions.at(-1);
  return shown?.what === 'original' ? undefined : shown?.files;
}

const isEdit = ({ what }: Version) => what === 'edited' || what === 'run';

function union<T>(
  mine: Readonly<Record<string, T>>,
  theirs: Readonly<Record<string, T>>,
  join: (mine: T, theirs: T) => T,
): Readonly<Record<string, T>> {
  const names = [...new Set([...Object.keys(mine), ...Object.keys(theirs)])].sort();
  return Object.fromEntries(
    names.map((name) => {
      const [a, b] = [own(mine, name), own(theirs, name)];
      return [name, a !== undefined && b !== undefined ? join(a, b) : (a ?? b)!];
    }),
  );
}

/** A file may name an exercise `constructor`; that must not find the object's own one. */
export const own = <T>(record: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined;
