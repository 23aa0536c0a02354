import { useCallback, useState } from 'react';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { loadExercise, type LazyExerciseData } from '../../features/exercise/load-exercise.ts';
import { loadErrorAdvice } from '../../features/progress/local-server-info.ts';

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
      setNotice(`Part of this exercise didn’t load. ${loadErrorAdvice()}`);
      return undefined;
    }
  }, [id, setNotice]);
  /** For a check, which reports a failure itself. */
  const preload = useCallback(() => void loadExercise(id).then(setFiles, () => {}), [id]);
  return { files, load, preload };
}

export type LoadExerciseFiles = ReturnType<typeof useExerciseFiles>['load'];
