import { lentInWords } from '../grading/verdict/reference-fallback.ts';
import { limits } from '../grading/verdict/limits.ts';
import type { Imports, Parts } from '../grading/verdict/dependencies.ts';
import { precheck } from '../grading/verdict/precheck.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { importsOf } from '../grading/cli/catalogue.ts';
import { lendFromDisk } from '../grading/cli/grade.ts';
import { root } from '../lib/node/repo-root.ts';
import { withTimeLimit } from '../grading/cli/time-limit.ts';
import { sandboxCode } from '../grading/sandbox/process/sandbox-code.ts';
import { answerProgram } from '../grading/sandbox/prepare.ts';
import { compileTimedOut } from '../grading/sandbox/slow-compile.ts';
import type { CompiledAnswer } from './sandboxed-solution.ts';

/** The exports of each answer that the labs use. */
const wanted: Readonly<Record<ExerciseId, readonly string[]>> = {
  'state-machines/bank-account': ['apply', 'newAccount'],
  'capstone/under-the-storm': ['bank', 'parts'],
  'raft/raft-node': ['createRaftNode'],
};

/**
 * Compiles an answer as for grading. It may import only what its exercise lists.
 *
 * @throws Error with a sentence for the learner
 */
export async function compileAnswer(
  exercise: ExerciseId,
  text: string,
  parts: Parts = {},
  mayImport: Imports = importsOf(exercise, root),
): Promise<CompiledAnswer> {
  const program = withTimeLimit(limits.compile, () => {
    const refused = precheck(exercise, text, { wanted: wanted[exercise]!, mayImport }, parts);
    if (refused)
      throw new Error(`${refused.line === undefined ? '' : `Line ${refused.line}: `}${refused.message}`);
    return answerProgram({ exercise, answer: text, parts }, { mayImport });
  });
  if (!program) throw new Error(compileTimedOut.message);
  return { exercise, program, code: await sandboxCode('lab', 'src/labs/sandbox.entry.ts') };
}

/**
 * The same, with those of the learner's parts that solve their exercises.
 *
 * @returns also which parts are the course’s, and why, in sentences
 */
export async function compileWithParts(
  exercise: ExerciseId,
  text: string,
): Promise<{ readonly answer: CompiledAnswer; readonly why: readonly string[] }> {
  const { parts, lent } = await lendFromDisk(exercise, text);
  return { answer: await compileAnswer(exercise, text, parts), why: lent.map(lentInWords) };
}
