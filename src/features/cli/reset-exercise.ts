import { existsSync } from 'node:fs';
import { exerciseFilePaths, readStub } from '../../catalogue/catalogue.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { isUtf16File, readText } from '../../lib/node/read-text.ts';
import { writeExerciseBackup } from './backup.ts';
import { recordReset } from './disk-progress.ts';
import { forgetRevealedHints } from './revealed-hints.ts';
import { replaceFilesAtomically } from './replace-files-atomically.ts';

/** Whether the exercise's file exists and differs from the starter code. */
export function isExerciseFileEdited(id: ExerciseId, root: string): boolean {
  const path = exerciseFilePaths(id, root).answer;
  return existsSync(path) && readText(path) !== readStub(id, root);
}

/** What a reset did. `backup` is the path of the file with the learner's code, relative to the repository root. */
export type ExerciseResetResult =
  | { readonly kind: 'unchanged' | 'created' }
  | { readonly kind: 'replaced'; readonly backup: string; readonly wasSolved: boolean };

/**
 * Restores the starter code, which ends “solved”. Edited code is first copied to a backup file in the same folder.
 *
 * @throws Error from the file system, in which case the exercise's file is unchanged
 */
export function resetExercise(id: ExerciseId, root: string): ExerciseResetResult {
  const path = exerciseFilePaths(id, root).answer;
  const stub = readStub(id, root);
  const previous = existsSync(path) ? readText(path) : undefined;
  forgetRevealedHints(root, id);
  if (previous === stub && !isUtf16File(path)) return { kind: 'unchanged' };
  const backup = previous === undefined ? undefined : writeExerciseBackup(path).slice(root.length + 1);
  replaceFilesAtomically([{ path, text: stub }]);
  return backup === undefined
    ? { kind: 'created' }
    : { kind: 'replaced', backup, wasSolved: recordReset(root, id) };
}
