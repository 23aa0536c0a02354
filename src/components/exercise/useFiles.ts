import { useCallback, useState } from 'react';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { loadExercise, type ExerciseFiles } from '../../features/exercise/load-exercise.ts';

export const notLoaded =
  'The tests failed to load. Your code is saved. Check your connection and reload the page.';

/** The suite, the hints and the solution, as soon as something needs them. @param say hears why they could not be loaded */
export function useFiles(id: ExerciseId, say: (notice: string) => void) {
  const [files, setFiles] = useState<ExerciseFiles>();
  const load = useCallback(async () => {
    try {
      const files = await loadExercise(id);
      setFiles(files);
      return files;
    } catch {
      say(notLoaded);
      return undefined;
    }
  }, [id, say]);
  return { files, load };
}

export type Load = ReturnType<typeof useFiles>['load'];
