import {
  wasSolvedByCode,
  isReset,
  isSolved,
  isStub,
  hashOfText,
  mergeResults,
  type StoredVerdict,
} from './stored-verdict.ts';
import type { ProgressData, ReviewAttempt, SavedWork, UnreadableRecord } from './progress-file.ts';
import { sameFiles } from './same-files.ts';
import { asProtected, compactHistory, type CodeVersion } from './code-versions.ts';

/**
 * Merges local progress with imported progress. The result has both histories, within the history's limits.
 * The current text is the one that descends from the other or, if neither does, the later edit. Merging is
 * idempotent.
 */
export function mergeProgress(mine: ProgressData, theirs: ProgressData): ProgressData {
  const reviews = union(mine.reviews ?? {}, theirs.reviews ?? {}, mergeReviews);
  const unreadable = distinctRecords([...(mine.unreadable ?? []), ...(theirs.unreadable ?? [])]);
  const name = mine.name ?? theirs.name;
  return {
    ...(name && { name }),
    exercises: union(mine.exercises, theirs.exercises, mergeWork),
    examples: union(mine.examples, theirs.examples, mergeWork),
    predictions: union(mine.predictions, theirs.predictions, (a, b) => (b.at > a.at ? b : a)),
    ...(Object.keys(reviews).length > 0 && { reviews }),
    ...(unreadable.length > 0 && { unreadable }),
  };
}

/** Two machines can have different texts under one key, so both fields identify a record. */
export const recordIdentity = ({ key, text }: UnreadableRecord): string => JSON.stringify([key, text]);

export const distinctRecords = (records: readonly UnreadableRecord[]): UnreadableRecord[] => [
  ...new Map(records.map((record) => [recordIdentity(record), record])).values(),
];

function mergeReviews(
  mine: readonly ReviewAttempt[],
  theirs: readonly ReviewAttempt[],
): readonly ReviewAttempt[] {
  const known = new Set(mine.map(({ at }) => at));
  return [...mine, ...theirs.filter(({ at }) => !known.has(at))].toSorted((one, other) => one.at - other.at);
}

function mergeWork(mine: SavedWork, theirs: SavedWork): SavedWork {
  const versions = mergeVersions(mine.versions, theirs.versions);
  const newer = newerVerdict(mine.graded, theirs.graded);
  const staysReset = isReset(newer) && isStub(versions.at(-1));
  const losesSolvedMark =
    !staysReset && !isSolved(newer) && (isSolved(mine.graded) || isSolved(theirs.graded));
  const graded: StoredVerdict | undefined = losesSolvedMark
    ? newer === mine.graded
      ? withSolvedMark(mine, theirs)
      : withSolvedMark(theirs, mine)
    : newer;
  if (graded && mine.graded && graded !== mine.graded)
    return { versions, graded: { ...graded, ...mergeResults(mine.graded, theirs.graded) } };
  return { versions, ...(graded && { graded }) };
}

/**
 * The newer side's verdict, with the older side's solved mark. If both graded the same code, the suite got
 * stricter.
 */
function withSolvedMark(newer: SavedWork, older: SavedWork): StoredVerdict {
  // A millisecond later, so that it replaces the stored verdict instead of tying with it.
  const graded = { ...newer.graded!, at: newer.graded!.at + 1 };
  const textsOf = (versions: readonly CodeVersion[]) => versions.flatMap(({ files }) => Object.values(files));
  // The CLI doesn't record which code it graded, but labels it in the history.
  const gradedText =
    graded.codeHash === undefined
      ? textsOf(newer.versions.filter(({ label }) => label === 'checked')).at(-1)
      : textsOf(newer.versions).find((text) => hashOfText(text) === graded.codeHash);
  const isStricter =
    gradedText !== undefined &&
    (graded.suite === undefined || graded.suite !== older.graded?.suite) &&
    (wasSolvedByCode(older.graded, gradedText) ||
      textsOf(older.versions.filter(({ label }) => label === 'solved')).includes(gradedText));
  return isStricter
    ? { ...graded, codeHash: hashOfText(gradedText), solvedBefore: 'earlier-suite' }
    : { ...graded, solvedBefore: 'other-code' };
}

/**
 * If one side's current text is in the other's history, it's the ancestor. If neither is, an edit wins over a
 * stub, and otherwise the later edit wins. The other one is protected.
 */
function mergeVersions(mine: readonly CodeVersion[], theirs: readonly CodeVersion[]): CodeVersion[] {
  const [myLatest, theirLatest] = [mine.at(-1), theirs.at(-1)];
  if (!myLatest || !theirLatest || sameFiles(myLatest.files, theirLatest.files))
    return compactHistory([...mine, ...theirs]);
  const [theyHaveMine, weHaveTheirs] = [isIn(theirs, myLatest), isIn(mine, theirLatest)];
  const [isStub, isTheirStub] = [myLatest.label === 'original', theirLatest.label === 'original'];
  const last = compactHistory([...mine, ...theirs]).at(-1)!;
  const isMineLater = sameFiles(myLatest.files, last.files);
  const isMine =
    theyHaveMine !== weHaveTheirs ? weHaveTheirs : isStub !== isTheirStub ? isTheirStub : isMineLater;
  const [winner, loser] = isMine ? [myLatest, theirLatest] : [theirLatest, myLatest];
  const all = [...mine, ...theirs];
  if (loser.label !== 'original') all.push(asProtected(loser, isMine ? undefined : 'before-import'));
  // A file that a tool merely touched has the latest timestamp, so the winner may need a later one.
  if (isMine !== isMineLater || myLatest.at === theirLatest.at) all.push({ ...winner, at: last.at + 1 });
  return compactHistory(all);
}

const isIn = (versions: readonly CodeVersion[], { files }: CodeVersion): boolean =>
  versions.some((version) => sameFiles(version.files, files));

/** The newer verdict; of two with the same time, the one with more tests. */
function newerVerdict(
  mine: StoredVerdict | undefined,
  theirs: StoredVerdict | undefined,
): StoredVerdict | undefined {
  if (!mine || !theirs) return mine ?? theirs;
  if (mine.at !== theirs.at) return mine.at > theirs.at ? mine : theirs;
  return theirs.verdict.tests.length > mine.verdict.tests.length ? theirs : mine;
}

/**
 * Labels a file's versions for this history: an edit that is new here becomes `imported`, while a check or a solution
 * keeps its label.
 */
export function markAsImported(file: ProgressData, here: ProgressData): ProgressData {
  const all = (works: ProgressData['exercises'], mine: ProgressData['exercises']) =>
    Object.fromEntries(
      Object.entries(works).map(([id, work]) => {
        const known = ownProperty(mine, id)?.versions ?? [];
        const versions = work.versions.map(({ session: _, ...version }): CodeVersion =>
          isEdit(version) && !isIn(known, version) ? { ...version, label: 'imported' } : version,
        );
        return [id, { ...work, versions }];
      }),
    );
  return {
    ...file,
    exercises: all(file.exercises, here.exercises),
    examples: all(file.examples, here.examples),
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
      readonly keptLocal: readonly string[];
      readonly message: string;
    }
  | { readonly kind: 'refused'; readonly message: string; readonly isStorageFull?: true };

/**
 * Summarizes what an import changed.
 *
 * @param after the result of `mergeProgress(before, file)`
 */
export function describeMerge(before: ProgressData, file: ProgressData, after: ProgressData): ImportReport {
  const groups: Record<'added' | 'replaced' | 'keptLocal' | 'same', string[]> = {
    added: [],
    replaced: [],
    keptLocal: [],
    same: [],
  };
  for (const section of ['exercises', 'examples'] as const) {
    for (const [id, theirs] of Object.entries(file[section])) {
      const shown = (work: SavedWork | undefined) => work?.versions.at(-1)?.files;
      const [was, is] = [shown(ownProperty(before[section], id)), shown(ownProperty(after[section], id))];
      const incoming = shown(theirs);
      if (!was) groups[ownProperty(before[section], id) ? 'replaced' : 'added'].push(id);
      else if (!sameFiles(was, is!)) groups.replaced.push(id);
      else if (incoming && !sameFiles(was, incoming)) groups.keptLocal.push(id);
      else groups.same.push(id);
    }
  }
  const hasAnswers = [file.predictions, file.reviews ?? {}].some((each) => Object.keys(each).length > 0);
  const { same: _, ...report } = groups;
  const unreadable = file.unreadable?.length ?? 0;
  const note =
    unreadable === 0
      ? ''
      : ` The file has ${unreadable === 1 ? '1 record' : `${unreadable} records`} that this version of the course can’t read. Your exports will include ${unreadable === 1 ? 'it' : 'them'} unchanged.`;
  return { kind: 'imported', ...report, message: formatReport(groups, hasAnswers) + note };
}

function formatReport(
  groups: Record<'added' | 'replaced' | 'keptLocal' | 'same', string[]>,
  hasAnswers: boolean,
): string {
  const { added, replaced, keptLocal, same } = groups;
  const labels = [
    [added, 'added'],
    [replaced, 'updated from the file (your older code is in the history)'],
    [keptLocal, 'kept because your code is newer (the file’s code is in the history)'],
    [same, 'unchanged'],
  ] as const;
  const parts = labels.flatMap(([ids, label]) => (ids.length > 0 ? [`${ids.length} ${label}`] : []));
  if (parts.length === 0 && hasAnswers)
    return 'Imported your predictions and review answers. The file contains no code.';
  return parts.length === 0
    ? 'The file contains no work on any exercise or example.'
    : `Imported. Exercises and examples in the file: ${parts.join('; ')}.`;
}

/**
 * The exercises and live examples whose current code an import changes.
 *
 * @param after the result of `mergeProgress`
 */
export const idsWithChangedCode = (before: ProgressData, after: ProgressData): readonly string[] =>
  (['exercises', 'examples'] as const).flatMap((section) =>
    Object.entries(after[section]).flatMap(([id, work]) => {
      const [was, is] = [editedFiles(ownProperty(before[section], id)), editedFiles(work)];
      return (was && is ? sameFiles(was, is) : was === is) ? [] : [id];
    }),
  );

/** The editor's current files, or undefined if they're the course's original. */
function editedFiles(work: SavedWork | undefined): CodeVersion['files'] | undefined {
  const shown = work?.versions.at(-1);
  return shown?.label === 'original' ? undefined : shown?.files;
}

const isEdit = ({ label }: CodeVersion) => label === 'edited' || label === 'run';

function union<T>(
  mine: Readonly<Record<string, T>>,
  theirs: Readonly<Record<string, T>>,
  join: (mine: T, theirs: T) => T,
): Readonly<Record<string, T>> {
  const names = [...new Set([...Object.keys(mine), ...Object.keys(theirs)])].sort();
  return Object.fromEntries(
    names.map((name) => {
      const [a, b] = [ownProperty(mine, name), ownProperty(theirs, name)];
      return [name, a !== undefined && b !== undefined ? join(a, b) : (a ?? b)!];
    }),
  );
}

/** Reads an own property. A file can use `constructor` as an ID, which must not find the inherited one. */
export const ownProperty = <T>(record: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined;
