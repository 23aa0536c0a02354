import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { CodeVersion } from './code-versions.ts';
import type { ProgressClient, SharedProgress } from './file-sync-client.ts';
import { emptyProgress, toProgressFile, type ProgressData, type SavedWork } from './progress-file.ts';
import type { ProgressStore } from './progress-store.ts';
import { sameFiles } from './same-files.ts';
import { isReset, isSameStoredVerdict, isSolved, isStub, mergeStoredVerdicts } from './stored-verdict.ts';

interface Options {
  readonly disk: ProgressClient;
  readonly store: ProgressStore;
  /** Makes the browser's code and the files of these exercises the same, as far as it can. */
  readonly syncFiles: (ids: readonly ExerciseId[]) => Promise<void>;
}

/**
 * Under `npm start`, gives the browser and the terminal the same verdicts, answers and name. An exercise's verdicts are
 * merged only while the browser has the code that's in its file, so nothing crosses from another clone.
 *
 * @returns a function that makes one exchange. It's safe to repeat, and rejects if the server can't be reached.
 */
export function createProgressSync({ disk, store, syncFiles }: Options): () => Promise<void> {
  let shared: SharedProgress | undefined;
  let hasChanged = true;
  store.subscribe(() => (hasChanged = true));

  async function exchange(): Promise<void> {
    const isFirst = !shared;
    const latest = await disk.readProgress(shared?.stamp);
    if (!latest && !hasChanged) return;
    const { progress: theirs } = (shared = latest ?? shared!);
    const isInFile = (id: ExerciseId) =>
      isSameCode(store.newest(`exercise:${id}`), theirs.exercises[id]!.versions[0]);
    const ids = Object.keys(theirs.exercises);
    store.forgetStubsOfOtherClone(ids);
    await syncFiles(ids.filter((id) => !isInFile(id)));

    hasChanged = false;
    const exercises: Record<ExerciseId, SavedWork> = {};
    for (const id of ids.filter(isInFile)) {
      const { versions, graded: onDisk } = theirs.exercises[id]!;
      const own = store.readGraded(id);
      const graded = mergeStoredVerdicts(own, onDisk, versions[0]);
      if (!graded) continue;
      if (!isSameStoredVerdict(graded, own)) store.adoptVerdict(id, graded);
      // What Git has changed is derived from the file, and the terminal's record keeps it only if it's written there.
      const needsWrite = !isSameStoredVerdict(graded, onDisk) || isSolved(graded) !== isSolved(own);
      if (needsWrite && (!isStub(versions[0]) || isReset(graded))) exercises[id] = { versions: [], graded };
    }

    const mine = answersIn(store.exportProgress());
    // Later on, a missing name is one that the learner is retyping.
    const adoptsName = isFirst && !mine.name && !!theirs.name;
    if (adoptsName || hasOtherAnswers(theirs, mine))
      store.importProgress(
        JSON.stringify(toProgressFile({ ...answersIn(theirs), ...(!adoptsName && { name: undefined }) }, 0)),
      );
    const isRenamed = !!mine.name && mine.name !== theirs.name;
    if (isRenamed || hasOtherAnswers(mine, theirs) || Object.keys(exercises).length > 0)
      await disk.recordProgress(toProgressFile({ ...mine, exercises }, Date.now()));
  }

  // One at a time, so that responses can't be reordered.
  let queue = Promise.resolve();
  return () => {
    const result = queue.then(exchange);
    queue = result.catch(() => void (hasChanged = true));
    return result;
  };
}

const isSameCode = (a: CodeVersion | undefined, b: CodeVersion | undefined): boolean =>
  (isStub(a) && isStub(b)) || (!!a && !!b && sameFiles(a.files, b.files));

const answersIn = ({ name, predictions, reviews }: ProgressData): ProgressData => ({
  ...emptyProgress,
  name,
  predictions,
  reviews,
});

/** Whether `one` has a prediction or an answer to a review card that a merge would add to `other`. */
const hasOtherAnswers = (one: ProgressData, other: ProgressData): boolean =>
  Object.entries(one.predictions).some(([id, { at }]) => at > (other.predictions[id]?.at ?? -1)) ||
  Object.entries(one.reviews ?? {}).some(([card, attempts]) =>
    attempts.some(({ at }) => !other.reviews?.[card]?.some((known) => known.at === at)),
  );
