import { existsSync, renameSync, rmSync, statSync } from 'node:fs';
import { unlessRefused } from '../../lib/node/cache-file.ts';
import { exerciseIds, filesOf, partsOf, readStub } from '../../grading/cli/catalogue.ts';
import { refusalInWords } from '../../lib/node/fs-error.ts';
import { warn } from '../../lib/node/terminal.ts';
import { readText } from '../../lib/node/read-text.ts';
import { editorPath } from '../../grading/verdict/answer-file.ts';
import type { ExerciseId, Verdict } from '../../grading/verdict/verdict.ts';
import { gradedAfter, hasAccepted, type Graded } from '../progress/graded.ts';
import { asImported, describeMerge, merge, type ImportReport } from '../progress/merge.ts';
import {
  emptyProgress,
  parseProgressFile,
  progressFile,
  UnreadableProgress,
  type ProgressData,
  type ProgressFile,
  type Review,
  type SavedWork,
} from '../progress/progress-file.ts';
import { sameFiles } from '../progress/same-files.ts';
import { compact, type Mark, type Version } from '../progress/versions.ts';
import { replaceFiles, type FileChange } from './replace-file.ts';
import { saveBeside } from './backup.ts';

/** History and verdicts of the files in `exercises/`, in the format of the page's export. */
const recordPath = (root: string) => `${root}/.lockstep/progress.json`;

export interface DiskImport {
  readonly report: ImportReport;
  /** Exercises whose files now hold the imported code. */
  readonly written: readonly ExerciseId[];
  /** The paths of the copies of what those files held before. */
  readonly saved: readonly string[];
  /** The paths of imported code that is older than the exercise's own file. */
  readonly older: readonly string[];
}

/** All progress on this disk: what `npm test` has recorded, and the current exercise files. */
export function exportFromDisk(root: string, now = Date.now()): ProgressFile {
  return progressFile(withFiles(readRecord(root, now), root), now);
}

/** The exercises whose files an import would change. It can be a stranger's code, which `npm test` then runs. */
export function changesOnDisk(root: string, text: string, now = Date.now()): readonly ExerciseId[] {
  const planned = plan(root, text, now);
  return typeof planned === 'string' ? [] : planned.changes.map(({ id }) => id);
}

/**
 * Merges a progress file into `exercises/` and the record. Before a file in `exercises/` changes, its content is
 * copied beside it. If anything cannot be written, nothing changes.
 */
export function importToDisk(root: string, text: string, now = Date.now()): DiskImport {
  const refused = (problem: string): DiskImport => ({
    report: { kind: 'refused', sentence: `${problem} Nothing was changed.` },
    written: [],
    saved: [],
    older: [],
  });
  const planned = plan(root, text, now);
  if (typeof planned === 'string') return refused(planned);
  const { file, mine, theirs, after, changes } = planned;
  const saved: string[] = [];
  const older: string[] = [];
  try {
    for (const { path, stub, before } of changes)
      if (before !== undefined && before !== stub) saved.push(saveBeside(path, before));
    for (const { path, text } of exerciseIds(root).flatMap((id) =>
      supersededOf(root, id, mine, theirs, after),
    ))
      older.push(saveBeside(path, text));
    replaceFiles([...changes, recordOf(root, after, now)]);
  } catch (error) {
    [...saved, ...older].forEach((copy) => rmSync(copy));
    const refusal = refusalInWords(error);
    if (refusal === undefined) throw error;
    return refused(refusal);
  }
  return { report: describeMerge(mine, file, after), written: changes.map(({ id }) => id), saved, older };
}

/** What an import would do, or why it is refused. */
function plan(root: string, text: string, now: number) {
  try {
    const file = parseProgressFile(text);
    const mine = withFiles(readRecord(root, now), root);
    const theirs = asImported(file, mine);
    const after = merge(mine, theirs);
    const changes = exerciseIds(root).flatMap((id) => changeOf(root, id, after.exercises[id]));
    return { file, mine, theirs, after, changes };
  } catch (error) {
    if (error instanceof UnreadableProgress) return error.message;
    throw error;
  }
}

/**
 * Records the verdicts of `npm test`, with the code that was tested. An untouched stub is not recorded.
 *
 * @returns all exercises that the learner has solved, with the last verdicts. What an earlier suite has accepted stays solved
 */
export function recordVerdicts(
  root: string,
  verdicts: readonly Verdict[],
  now = Date.now(),
): ReadonlyMap<ExerciseId, Graded> {
  const before = withFiles(readRecord(root, now), root);
  const exercises = { ...before.exercises };
  /** Whether no answer that this one imports has changed since its last verdict. */
  const hasOldParts = (id: ExerciseId, { graded }: SavedWork): boolean =>
    partsOf(id, root).every(
      (part) => (before.exercises[part]?.versions.at(-1)?.at ?? 0) <= (graded?.at ?? 0),
    );
  for (const verdict of verdicts) {
    const work = exercises[verdict.exercise];
    if (work) exercises[verdict.exercise] = judged(work, verdict, now, hasOldParts(verdict.exercise, work));
  }
  const begun = Object.entries(exercises);
  if (begun.length > 0) unlessRefused(() => replaceFiles([recordOf(root, { ...before, exercises }, now)]));
  return new Map(begun.flatMap(([id, work]) => (isSolved(work) ? [[id, work.graded!]] : [])));
}

/** Records how the learner judged a card in the terminal. */
export function recordReview(root: string, card: string, review: Review): void {
  const before = withFiles(readRecord(root, review.at), root);
  const after = merge(before, { ...emptyProgress, reviews: { [card]: [review] } });
  unlessRefused(() => replaceFiles([recordOf(root, after, review.at)]));
}

const isSolved = ({ versions, graded }: SavedWork): boolean =>
  (graded?.verdict.outcome === 'solved' || graded?.solvedBefore === 'an earlier suite') &&
  versions.at(-1)?.what !== 'original';

/** @param hasOldParts whether the answers that it imports are those of the last verdict */
function judged(work: SavedWork, verdict: Verdict, at: number, hasOldParts: boolean): SavedWork {
  const shown = work.versions.at(-1);
  if (!shown || shown.what === 'original') return work;
  const wasRight =
    hasOldParts &&
    (work.versions.some(({ what, files }) => what === 'solved' && sameFiles(files, shown.files)) ||
      Object.values(shown.files).some((text) => hasAccepted(work.graded, text)));
  const graded = gradedAfter(work.graded, verdict, at, undefined, wasRight);
  const { passed, total } = verdict;
  const mark: Mark = isSolved({ ...work, graded }) ? { what: 'solved' } : { what: 'checked', passed, total };
  const version: Version = { ...mark, files: shown.files, at: shown.at };
  return { versions: compact([...work.versions.slice(0, -1), version]), graded };
}

/** A record that cannot be read is moved aside, because it may contain the only copy of some code. */
function readRecord(root: string, now: number): ProgressData {
  const path = recordPath(root);
  if (!existsSync(path)) return emptyProgress;
  try {
    const { format: _, version: __, exportedAt: ___, ...kept } = parseProgressFile(readText(path));
    return kept;
  } catch (error) {
    const trouble = error instanceof UnreadableProgress ? error.message : refusalInWords(error);
    if (trouble === undefined) throw error;
    warn(
      `.lockstep/progress.json couldn’t be read, so a new code history was started. ${trouble} The damaged file is kept next to the new one.`,
    );
    unlessRefused(() => renameSync(path, `${path}.damaged-${now}`));
    return emptyProgress;
  }
}

const recordOf = (root: string, kept: ProgressData, now: number): FileChange => ({
  path: recordPath(root),
  text: `${JSON.stringify(progressFile(kept, now), null, 2)}\n`,
});

function withFiles(kept: ProgressData, root: string): ProgressData {
  const exercises = { ...kept.exercises };
  for (const id of exerciseIds(root)) {
    const path = filesOf(id, root).answer;
    if (!existsSync(path)) continue;
    const work = withFile(
      exercises[id],
      { [editorPath(id)]: readText(path) },
      { [editorPath(id)]: readStub(id, root) },
      Math.floor(statSync(path).mtimeMs),
    );
    if (work) exercises[id] = work;
  }
  return { ...kept, exercises };
}

/** The file on disk is the current version, whatever its date. */
function withFile(
  work: SavedWork | undefined,
  files: Version['files'],
  stub: Version['files'],
  writtenAt: number,
): SavedWork | undefined {
  const versions = work?.versions ?? [];
  const shown = versions.at(-1);
  if (shown ? sameFiles(shown.files, files) : sameFiles(files, stub)) return work;
  const at = Math.max(writtenAt, (shown?.at ?? 0) + 2);
  const isStub = sameFiles(files, stub);
  const begun: Version[] = shown || isStub ? [] : [{ what: 'original', files: stub, at: at - 1 }];
  return {
    ...work,
    versions: compact([...versions, ...begun, { what: isStub ? 'original' : 'edited', files, at }]),
  };
}

/** The new content of an exercise file after a merge; undefined if it does not change. */
function changeOf(root: string, id: ExerciseId, work: SavedWork | undefined) {
  const shown = work?.versions.at(-1);
  const path = filesOf(id, root).answer;
  const stub = readStub(id, root);
  const before = existsSync(path) ? readText(path) : undefined;
  const text = shown?.what === 'original' ? stub : shown?.files[editorPath(id)];
  return text === undefined || before === text ? [] : [{ id, path, text, stub, before }];
}

/**
 * Imported code that is new here but older than the exercise's file. On the disk, only a file beside it can show it.
 */
function supersededOf(
  root: string,
  id: ExerciseId,
  mine: ProgressData,
  theirs: ProgressData,
  after: ProgressData,
) {
  const brought = theirs.exercises[id]?.versions.at(-1);
  const text = brought?.files[editorPath(id)];
  if (!brought || text === undefined || brought.what === 'original') return [];
  const isShown = sameFiles(after.exercises[id]!.versions.at(-1)!.files, brought.files);
  const isKnown = mine.exercises[id]?.versions.some(({ files }) => sameFiles(files, brought.files));
  return isShown || isKnown ? [] : [{ path: filesOf(id, root).answer, text }];
}
