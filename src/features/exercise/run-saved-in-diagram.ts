import { run } from '../../grading/sandbox/client.ts';
import { runSolutionInDiagram, type DiagramRunRequest, type DiagramRunResult } from './run-in-diagram.ts';
import { savedSolutionWithImports } from './saved-solutions.ts';

/** Runs a diagram's case with the solution that's saved in this browser. See `runSolutionInDiagram`. */
export const runSavedSolutionInDiagram = (
  request: DiagramRunRequest,
  onResult: (result: DiagramRunResult) => void,
): (() => void) =>
  runSolutionInDiagram(request, savedSolutionWithImports(request.diagram.solution!.exercise), run, onResult);
