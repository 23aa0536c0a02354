import { run } from '../../grading/sandbox/client.ts';
import { runSolution, type SolutionRequest, type SolutionResult } from './run-in-diagram.ts';
import { savedSolutions } from './saved-solutions.ts';

/** `runSolution` with the code that is saved in this browser, in the page's sandbox. */
export const runSavedSolution = (
  request: SolutionRequest,
  onResult: (result: SolutionResult) => void,
): (() => void) => runSolution(request, savedSolutions(request.diagram.solution!.exercise), run, onResult);
