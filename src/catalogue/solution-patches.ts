import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { readReferenceSolution } from './catalogue.ts';
import { nonCommentLines, readPatchedSolutions, type PatchedSolution } from './patch-format.ts';

/** A plausible wrong solution, and the first test that it fails. */
interface BuggySolution extends PatchedSolution {
  readonly caughtBy: string;
}

/** An alternative correct solution, which every test must accept. */
export interface SolutionVariant extends PatchedSolution {
  /** Why it is correct. */
  readonly reason: string;
}

export const readBuggySolutions = (exercise: ExerciseId, root: string): BuggySolution[] =>
  readPatchedSolutions(exercise, root, 'mistakes.diff', readReferenceSolution(exercise, root)).map(
    ({ note, ...mistake }) => ({ ...mistake, caughtBy: note }),
  );

export const readVariants = (exercise: ExerciseId, root: string): SolutionVariant[] =>
  readPatchedSolutions(exercise, root, 'variants.diff', readReferenceSolution(exercise, root)).map(
    ({ note, ...variant }) => ({ ...variant, reason: note }),
  );

/**
 * Whether a variant only exercises a freedom that the task allows, and so isn't worth showing as another
 * approach.
 */
export const isTrivialSolutionVariant = ({ reason }: SolutionVariant): boolean =>
  /the task|the text|your choice|may be named|outcome open|no difference|__proto__|constructor/.test(reason);

/** Whether two texts differ only in comments, white space, trailing commas and empty statements. */
export const isSameCode = (one: string, other: string): boolean => codeOf(one) === codeOf(other);
const codeOf = (text: string) =>
  nonCommentLines(text)
    .map((line) => line.text)
    .join('')
    .replace(/\s+/g, '')
    .replace(/,(?=[\])}])/g, '')
    .replace(/;+/g, ';');
