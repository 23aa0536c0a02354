import { useCallback, useState } from 'react';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { loadExercise, type ExerciseFiles } from '../../features/exercise/load-exercise.ts';

export const loadFailedMessage =
  'The tests failed to load. Your code is saved. Check your connection and reload the page.';

/**
 * Loads an exercise's suite, hints and reference solution on demand. If that fails, `load` sets a notice and
 * resolves to undefined.
 */
export function useExerciseFiles(id: ExerciseId, setNotice: (notice: string) => void) {
  const [files, setFiles] = useState<ExerciseFiles>();
  const load = useCallback(async () => {
    try {
      const files = await loadExercise(id);
      setFiles(files);
      return files;
    } catch {
      setNotice(loadFailedMessage);
      return undefined;
    }
  }, [id, setNotice]);
  return { files, load };
}

export type LoadExerciseFiles = ReturnType<typeof useExerciseFiles>['load'];
