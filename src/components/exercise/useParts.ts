import { useCallback, useEffect, useState } from 'react';
import { partFiles, type Parts } from '../../grading/verdict/dependencies.ts';
import type { ExerciseId, Lent } from '../../grading/verdict/verdict.ts';
import type { Files } from '../../grading/sandbox/runner.ts';
import { loadExercise } from '../../features/exercise/load-exercise.ts';
import { storedParts } from '../../features/exercise/stored.ts';

/**
 * The files that the answer may import, for the editor's types.
 *
 * @param wanted false if there are none, or while they are not needed yet
 * @param lent the parts that were not the learner's in the last check
 */
export function useImportable(id: ExerciseId, wanted: boolean, lent: readonly Lent[] = none): () => Files {
  const [{ stubs, references }, setGiven] = useState<Given>({ stubs: {}, references: {} });
  useEffect(() => {
    if (!wanted) return;
    // If this fails, the check loads it again and reports the problem.
    loadExercise(id).then(
      ({ parts, references = {} }) => setGiven({ stubs: parts, references }),
      () => {},
    );
  }, [id, wanted]);
  return useCallback(() => {
    const ofCourse = lent.flatMap(({ part }) =>
      references[part] === undefined ? [] : [[part, references[part]]],
    );
    return partFiles({ ...storedParts(stubs), ...Object.fromEntries(ofCourse) });
  }, [stubs, references, lent]);
}

const none: readonly Lent[] = [];

interface Given {
  readonly stubs: Parts;
  readonly references: Parts;
}
