import { useCallback, useEffect, useState } from 'react';
import { dependencySourcesByPath } from '../../grading/verdict/exercise-dependencies.ts';
import type { ExerciseId, ReferenceFallback } from '../../grading/verdict/verdict.ts';
import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';
import { loadExercise, type LazyExerciseData } from '../../features/exercise/load-exercise.ts';
import { savedDependencies } from '../../features/exercise/saved-solutions.ts';
import { useSavedSolutions } from './useSavedSolutions.ts';

/**
 * The other exercises' files that the solution can import, for the editor's type checker.
 *
 * @param isEnabled false if there are none, or until they're needed
 * @param fallbacks the dependencies for which the last check used the reference solution
 */
export function useImportableFiles(
  id: ExerciseId,
  isEnabled: boolean,
  fallbacks: readonly ReferenceFallback[] = none,
): () => SourceFiles {
  const [{ stubs, references }, setCourseFiles] = useState<CourseFiles>({ stubs: {} });
  useEffect(() => {
    if (!isEnabled) return;
    // If this fails, the check loads it again and reports the problem.
    loadExercise(id).then(setCourseFiles, () => {});
  }, [id, isEnabled]);
  const saved = useSavedSolutions(useCallback(() => savedDependencies(stubs), [stubs]));
  return useCallback(() => {
    const fromReference = fallbacks.flatMap(({ exercise: dependency }) =>
      references?.[dependency] === undefined ? [] : [[dependency, references[dependency]]],
    );
    return dependencySourcesByPath({ ...stubs, ...saved, ...Object.fromEntries(fromReference) });
  }, [stubs, saved, references, fallbacks]);
}

const none: readonly ReferenceFallback[] = [];

type CourseFiles = Pick<LazyExerciseData, 'stubs' | 'references'>;
