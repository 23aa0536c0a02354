import { readReferenceSolution, readStub } from '../../catalogue/catalogue.ts';
import { withoutStubMarkers } from '../../grading/verdict/generate-stub.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { countTaskLines } from '../../features/exercise/stub-blanks.ts';
import type { SolutionListing } from '../../features/exercise/load-exercise.ts';
import { unifiedDiff } from '../../features/progress/unified-diff.ts';

/**
 * The reference solution, with the lines that the stub lacks. It's the whole file, because a solution can also add
 * a field, a type or a helper.
 */
export function readReferenceListing(exercise: ExerciseId, course: string): SolutionListing {
  const code = withoutTask(readReferenceSolution(exercise, course));
  const changed = unifiedDiff(withoutTask(readStub(exercise, course)), code, Infinity)
    .filter(({ kind }) => kind !== 'removed')
    .flatMap(({ kind }, index) => (kind === 'added' ? [index + 1] : []));
  return { code, changed };
}

const withoutTask = (text: string): string =>
  withoutStubMarkers(text).split('\n').slice(countTaskLines(text)).join('\n').trimStart();
