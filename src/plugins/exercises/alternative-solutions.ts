import { readReferenceSolution, readStub } from '../../catalogue/catalogue.ts';
import { isTrivialSolutionVariant, readVariants } from '../../catalogue/solution-patches.ts';
import { withoutStubMarkers } from '../../grading/verdict/generate-stub.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { countTaskLines } from '../../features/exercise/stub-blanks.ts';
import type { AlternativeSolution, SolutionListing } from '../../features/exercise/load-exercise.ts';
import { unifiedDiff } from '../../features/progress/unified-diff.ts';

const maxAlternatives = 3;
/** A shorter explanation says little more than that the variant is equivalent. */
const minExplanationWords = 10;

/**
 * The reference solution, with the lines that the stub lacks. It's the whole file, because a solution can also add
 * a field, a type or a helper.
 */
export const readReferenceListing = (exercise: ExerciseId, course: string): SolutionListing =>
  listingOf(readReferenceSolution(exercise, course), readStub(exercise, course));

/** The correct variants with the longest explanations, with the lines that the reference solution lacks. */
export function readAlternativeSolutions(
  exercise: ExerciseId,
  course: string,
): readonly AlternativeSolution[] {
  const reference = readReferenceSolution(exercise, course);
  return readVariants(exercise, course)
    .filter(
      (variant) =>
        variant.reason.split(' ').length >= minExplanationWords && !isTrivialSolutionVariant(variant),
    )
    .map(({ name, reason, text }) => ({
      behavior: name.replaceAll('-s-', "'s ").replaceAll('-', ' '),
      reason: reason.replace(/\.?$/, '.'),
      ...listingOf(text, reference),
    }))
    .filter(({ changed }) => changed.length > 0)
    .toSorted((one, other) => other.reason.length - one.reason.length)
    .slice(0, maxAlternatives);
}

function listingOf(solution: string, comparedWith: string): SolutionListing {
  const code = withoutTask(solution);
  const changed = unifiedDiff(withoutTask(comparedWith), code, Infinity)
    .filter(({ kind }) => kind !== 'removed')
    .flatMap(({ kind }, index) => (kind === 'added' ? [index + 1] : []));
  return { code, changed };
}

const withoutTask = (text: string): string =>
  withoutStubMarkers(text).split('\n').slice(countTaskLines(text)).join('\n').trimStart();
