import { solutionPathInEditor, isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import {
  dependencySourcesByPath,
  type DependencySources,
} from '../../grading/verdict/exercise-dependencies.ts';
import {
  combineTestsAndTypes,
  type PendingVerdicts,
  type TypeProblem,
} from '../../grading/verdict/type-problems.ts';
import * as client from '../../grading/sandbox/client.ts';
import type { GradeHandle, GradeRequest } from '../../grading/sandbox/runner-types.ts';
import type { BrowserGrader } from './grade-with-dependencies.ts';
import { loadExercise } from './load-exercise.ts';
import { sharedVersionedStore } from '../progress/read-progress.ts';

/**
 * Runs the tests and the type checker concurrently. The type checker isn't loaded for an untouched stub,
 * which has no type errors, or for a scenario.
 */
function gradeWithTypes(request: GradeRequest): GradeHandle & PendingVerdicts {
  const { exercise, answer, stub, parts = {} } = request;
  const { verdict, stop } = client.grade(request);
  const types =
    answer === stub || isScenarioExercise(exercise)
      ? Promise.resolve([])
      : typeProblems(solutionPathInEditor(exercise), answer, parts);
  return { ...combineTestsAndTypes(verdict, types, answer), stop };
}

/** Creates the grader for this page. */
export const createBrowserGrader = (grade: BrowserGrader['grade'] = gradeWithTypes): BrowserGrader => ({
  grade,
  load: loadExercise,
  cache: sharedVersionedStore(),
});

async function typeProblems(
  path: string,
  answer: string,
  parts: DependencySources,
): Promise<readonly TypeProblem[]> {
  const { sharedLanguageClient } = await import(
    /* webpackChunkName: "lockstep-language" */ '../../grading/typecheck/shared-language-client.ts'
  ).catch(() => {
    throw new Error('The type checker could not be loaded. Check your connection.');
  });
  return (
    await sharedLanguageClient.request('diagnose', {
      files: { ...dependencySourcesByPath(parts), [path]: answer },
    })
  )[path]!;
}
