import { useCallback, useState } from 'react';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { loadExercise, type LazyExerciseData } from '../../features/exercise/load-exercise.ts';

export const testsLoadFailedMessage =
  'The tests failed to load. Your code is saved. Check your connection and reload the page.';

/**
 * Loads an exercise's suite, hints and reference solution on demand. If that fails, `load` sets a notice and
 * resolves to undefined.
 */
export function useExerciseFiles(id: ExerciseId, setNotice: (notice: string) => void) {
  const [files, setFiles] = useState<LazyExerciseData>();
  const load = useCallback(async () => {
    try {
      const files = await loadExercise(id);
      setFiles(files);
      return files;
    } catch {
      setNotice(testsLoadFailedMessage);
      return undefined;
    }
  }, [id, setNotice]);
  return { files, load };
}

export type LoadExerciseFiles = ReturnType<typeof useExerciseFiles>['load'];
