import { runProgram } from '../../grading/sandbox/client.ts';
import { runSolutionInDiagram, type DiagramRunRequest, type DiagramRunResult } from './run-in-diagram.ts';
import { savedSolutionWithImports } from './saved-solutions.ts';

/**
 * Reads the learner's solution to a diagram's exercise.
 *
 * @returns a function that runs the diagram's case with it. See `runSolutionInDiagram`.
 */
export async function prepareSavedSolutionRun(request: DiagramRunRequest) {
  const solutions = await savedSolutionWithImports(request.diagram.solution!.exercise);
  return (onResult: (result: DiagramRunResult) => void) =>
    runSolutionInDiagram(request, solutions, runProgram, onResult);
}
