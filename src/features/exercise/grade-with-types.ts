import { editorPath, isScenario } from '../../grading/verdict/answer-file.ts';
import { partFiles, type Parts } from '../../grading/verdict/dependencies.ts';
import { joinTypes, type TypedVerdict, type TypeProblem } from '../../grading/verdict/type-problems.ts';
import * as client from '../../grading/sandbox/client.ts';
import type { GradeHandle, GradeRequest } from '../../grading/sandbox/runner.ts';
import type { Grader } from './grade-with-parts.ts';
import { loadExercise } from './load-exercise.ts';
import { pageJournal } from '../progress/read-progress.ts';

/**
 * Grades the answer and checks its types at the same time. An untouched stub has no type errors, so the type checker
 * is not loaded for it. A scenario has no types.
 */
function gradeWithTypes(request: GradeRequest): GradeHandle & TypedVerdict {
  const { exercise, answer, stub, parts = {} } = request;
  const { verdict, stop } = client.grade(request);
  const types =
    answer === stub || isScenario(exercise)
      ? Promise.resolve([])
      : typeProblems(editorPath(exercise), answer, parts);
  return { ...joinTypes(verdict, types, answer), stop };
}

/** What this page has for grading. */
export const pageGrader = (grade: Grader['grade'] = gradeWithTypes): Grader => ({
  grade,
  load: loadExercise,
  memory: pageJournal(),
});

async function typeProblems(path: string, answer: string, parts: Parts): Promise<readonly TypeProblem[]> {
  const { language } = await import(
    /* webpackChunkName: "lockstep-language" */ '../../grading/typecheck/client.ts'
  ).catch(() => {
    throw new Error('The type checker could not be loaded. Check your connection.');
  });
  return (await language.ask('diagnose', { files: { ...partFiles(parts), [path]: answer } }))[path]!;
}
