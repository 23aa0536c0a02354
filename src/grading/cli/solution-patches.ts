import type { ExerciseId } from '../verdict/verdict.ts';
import { readSolution } from './catalogue.ts';
import { codeLines, readDifferences, type Changed } from './patch-format.ts';

/** A plausible wrong answer, and the one test that must catch it. */
export interface Mistake extends Changed {
  readonly caughtBy: string;
}

/** A correct answer that differs from the solution: every test must accept it. */
export interface Variant extends Changed {
  /** Why it is correct. */
  readonly because: string;
}

export const readMistakes = (exercise: ExerciseId, root: string): Mistake[] =>
  readDifferences(exercise, root, 'mistakes.diff', 'caught by', readSolution(exercise, root)).map(
    ({ note, ...mistake }) => ({ ...mistake, caughtBy: note }),
  );

export const readVariants = (exercise: ExerciseId, root: string): Variant[] =>
  readDifferences(exercise, root, 'variants.diff', 'right because', readSolution(exercise, root)).map(
    ({ note, ...variant }) => ({ ...variant, because: note }),
  );

/** That the task leaves something open is no reason to write it in this way. */
export const isLeftOpen = ({ because }: Variant): boolean =>
  /the task|the text|your choice|may be named|outcome open|no difference|__proto__|constructor/.test(because);

/** Whether two texts differ only in comments, white space, trailing commas and empty statements. */
export const sameCode = (one: string, other: string): boolean => codeOf(one) === codeOf(other);
const codeOf = (text: string) =>
  codeLines(text)
    .map((line) => line.text)
    .join('')
    .replace(/\s+/g, '')
    .replace(/,(?=[\])}])/g, '')
    .replace(/;+/g, ';');
