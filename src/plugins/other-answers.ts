import { readSolution, readStub, readWay } from '../grading/cli/catalogue.ts';
import { isLeftOpen, readVariants, type Variant } from '../grading/cli/solution-patches.ts';
import { withoutMarks } from '../grading/verdict/stub.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { blanksIn, functionIn } from '../features/course/blanks.ts';
import type { OtherAnswer } from '../features/exercise/load-exercise.ts';
import { unifiedDiff } from '../features/progress/unified-diff.ts';

const most = 4;
const mostChangedLines = 8;
/** A shorter reason says little more than that the answer is the same. */
const fewestWords = 10;

/**
 * The right answers to show beside the reference: they change few lines, all of them in the functions to write, and
 * their reason is worth reading. If there are more than four, those with the fullest reasons.
 */
export function otherAnswers(exercise: ExerciseId, course: string): readonly OtherAnswer[] {
  const solution = withoutMarks(readSolution(exercise, course));
  const way = withoutMarks(readWay(exercise, course));
  // The page shows raft/raft-node with earlier answers in some functions. Its variants would not fit beside them.
  const names = blanksIn(readStub(exercise, course))
    .map(({ name }) => name)
    .filter((name) => functionIn(solution, name) === functionIn(way, name));
  const others = readVariants(exercise, course)
    .filter((variant) => variant.because.split(' ').length >= fewestWords && !isLeftOpen(variant))
    .filter(({ because }, at, all) => all.findIndex((each) => each.because === because) === at)
    .flatMap((variant) => compare(solution, { ...variant, text: withoutMarks(variant.text) }, names) ?? []);
  const fullest = others.toSorted((one, other) => other.because.length - one.because.length).slice(0, most);
  return others.filter((each) => fullest.includes(each));
}

/** Undefined if too many lines differ, or lines elsewhere, or if there is no new line to look at. */
function compare(
  solution: string,
  { name, because, text }: Variant,
  names: readonly string[],
): OtherAnswer | undefined {
  const functions = names.flatMap((name) => {
    const code = functionIn(text, name);
    const before = functionIn(solution, name);
    return code === before ? [] : [{ name, code, before, changed: newLines(before, code) }];
  });
  const differing = changes(solution, text);
  const inFunctions = functions.reduce((sum, { before, code }) => sum + changes(before, code), 0);
  if (differing > mostChangedLines || differing !== inFunctions) return undefined;
  if (functions.some(({ changed }) => changed.length === 0)) return undefined;
  return {
    does: name.replaceAll('-s-', "'s ").replaceAll('-', ' '),
    because: because.replace(/\.?$/, '.'),
    functions: functions.map(({ name, code, changed }) => ({ name, code, changed })),
  };
}

const changes = (before: string, after: string): number =>
  unifiedDiff(before, after, 0).filter(({ kind }) => kind === 'gone' || kind === 'come').length;

const newLines = (before: string, after: string): readonly number[] =>
  unifiedDiff(before, after, Infinity)
    .filter(({ kind }) => kind !== 'gone')
    .flatMap(({ kind }, at) => (kind === 'come' ? [at + 1] : []));
