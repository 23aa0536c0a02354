import { inspectInFull } from '../../grading/compiler/inspect-value.ts';
import { differencesBetween, type Differences } from '../../grading/verdict/differences.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { CallComparison } from '../../systems/harness/evaluate.ts';
import {
  generateSolutionImports,
  runInSandbox,
  type SolutionSources,
  type SandboxProgramRunner,
  type UnvalidatedSandboxOutput,
} from './run-in-sandbox.ts';

/** A made-up exercise ID, under which the reference solution is loaded next to the learner's. */
const reference: ExerciseId = 'reference/right';

const entrySource = (exercise: ExerciseId, name: string, args: string): string => `
import { postResult } from '#course/page';
import { compareCall } from '#course/evaluate';
${generateSolutionImports(exercise)}
import * as reference from './right.ts';
postResult(compareCall(solution, reference, '${name}', () => [${args}]));
`;

/**
 * Evaluates one function call with both the learner's solution and the reference, in the sandbox.
 *
 * @param call source code, such as `apply({ status: 'new', balance: 0 }, { kind: 'open' })`
 * @param onResult receives the differences, or a sentence if there are none to show
 * @returns a function that stops the evaluation
 */
export function evaluateCall(
  exercise: ExerciseId,
  solutions: SolutionSources,
  right: string,
  call: string,
  run: SandboxProgramRunner,
  onResult: (result: Differences | string) => void,
): () => void {
  const [, name, args] = /^\s*([\w$]+)\((.*)\)[\s;]*$/s.exec(call) ?? [];
  if (name === undefined || args === undefined) {
    onResult('Enter a call to one of your functions, with its arguments in parentheses.');
    return () => {};
  }
  const onValue = (comparison: UnvalidatedSandboxOutput) =>
    onResult(compareResults(comparison as unknown as CallComparison));
  return runInSandbox(
    { ...solutions, [reference]: right },
    entrySource(exercise, name, args),
    run,
    onValue,
    (message) => {
      if (message !== undefined) onResult(message);
    },
  );
}

function compareResults({ actual, expected }: CallComparison): Differences | string {
  if ('threw' in expected) return `This call isn’t valid. The reference solution throws: ${expected.threw}`;
  const correct = inspectInFull(expected.returned);
  if ('threw' in actual)
    return actual.threw.startsWith('To do')
      ? `This call should return \`${correct}\`.`
      : `This call should return \`${correct}\`, but your code threw: ${actual.threw}`;
  const found = differencesBetween(expected.returned, actual.returned);
  return found.differences.length > 0
    ? found
    : `Your code returns \`${correct}\`, like the reference solution.`;
}
