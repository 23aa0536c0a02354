import { inspectInFull } from '../../grading/compiler/inspect-value.ts';
import { differencesBetween } from '../../grading/verdict/differences.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { CallComparison, CallResult } from '../../systems/harness/evaluate.ts';
import {
  generateSolutionImports,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from './run-in-sandbox.ts';

/** A made-up exercise ID, under which the reference solution is loaded next to the learner's. */
const reference: ExerciseId = 'reference/right';

const entrySource = (
  exercise: ExerciseId,
  name: string,
  args: string,
  exported: readonly string[],
): string => `
import { postResult } from '#course/page';
import { compareCall } from '#course/evaluate';
${generateSolutionImports(exercise)}
import * as reference from './right.ts';
postResult(compareCall(solution, reference, '${name}', ({ ${exported.join(', ')} }) => [${args}]));
`;

/**
 * Evaluates one function call with both the learner's solution and the reference, in the sandbox.
 *
 * @param call source code, such as `apply({ status: 'new', balance: 0 }, { kind: 'open' })`
 * @param onResult receives sentences that say what each solution did
 * @returns a function that stops the evaluation
 */
export function evaluateCall(
  exercise: ExerciseId,
  solutions: SolutionSources,
  right: string,
  call: string,
  run: SandboxProgramRunner,
  onResult: (result: string) => void,
): () => void {
  const [, name, args] = /^\s*([\w$]+)\((.*)\)[\s;]*$/s.exec(call) ?? [];
  if (name === undefined || args === undefined) {
    onResult('Enter a call to one of your functions, with its arguments in parentheses.');
    return () => {};
  }
  // The arguments can use the solution's other exports.
  const exported = right.match(/(?<=^export (?:function|class|const) )[\w$]+/gm) ?? [];
  const onValue = (comparison: UnvalidatedSandboxOutput) =>
    onResult(compareResults(name, comparison as unknown as CallComparison));
  return runInSandbox(
    { ...solutions, [reference]: right },
    entrySource(exercise, name, args, exported),
    run,
    onValue,
    (message) => {
      if (message !== undefined) onResult(message);
    },
  );
}

/** The reference solution is one correct design, so a different result isn't reported as a mistake. */
function compareResults(name: string, { actual, expected }: CallComparison): string {
  if (!actual)
    return `\`${name}\` isn’t an exported function. Enter a call to a function that your code exports.`;
  // An argument can call the learner's code, so the input is at fault only if the reference can't evaluate it either.
  const attempt = expected ?? actual;
  if ('threw' in attempt && attempt.isInArguments)
    return `The arguments of this call have an error: \`${attempt.threw}\`.`;
  const describe = (result: CallResult) =>
    'threw' in result ? `throws \`${result.threw}\`` : `returns \`${inspectInFull(result.returned)}\``;
  if (!expected) return `Your code ${describe(actual)}.`;
  const referenceNote = `The reference solution ${describe(expected)}.`;
  if ('threw' in actual && actual.threw.startsWith('To do')) return referenceNote;
  return differencesBetween(expected, actual).differences.length > 0
    ? `Your code ${describe(actual)}. ${referenceNote}`
    : `Your code ${describe(actual)}, like the reference solution.`;
}
