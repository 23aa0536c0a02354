/** Finds an author's mistakes in the exercises, so that a command can report them and continue with the others. */
import { existsSync } from 'node:fs';
import { ContentError } from '../lib/node/content-error.ts';
import { courseModules } from '../grading/compiler/course-modules.ts';
import { isScenarioExercise, referenceSolutionFile } from '../grading/verdict/solution-paths.ts';
import { allowedModules } from '../grading/verdict/static-checks.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import {
  allowedImportsOf,
  exerciseFilePaths,
  exerciseFolders,
  exerciseIds,
  isUntouchedStub,
  lessonsOfExercises,
  readReferenceSolution,
  readStub,
  readSuiteOutline,
  transitiveExerciseDependencies,
} from './catalogue.ts';
import { parseSource } from './parse-tests.ts';
import { readBuggySolutions, readVariants } from './solution-patches.ts';
import { importsOf } from '../grading/compiler/ast.ts';

/**
 * A message for each folder in `test/exercises` that can't be graded. It names the file, and says what to do.
 *
 * @param thorough whether to check the files that only grading reads even if the exercise isn't started. That takes a second.
 */
export function findBrokenExercises(
  root: string,
  { thorough = false } = {},
): ReadonlyMap<ExerciseId, string> {
  const broken = new Map<ExerciseId, string>();
  for (const id of exerciseFolders(root)) {
    try {
      if (thorough || !isUntouchedStub(id, root)) checkExercise(id, root);
      else checkSuite(id, root);
    } catch (error) {
      if (!(error instanceof ContentError)) throw error;
      broken.set(id, error.message);
    }
  }
  return broken;
}

/** A message for each exercise that no lesson contains. The terminal can grade it, but it has no page. */
export function describeExercisesWithoutLesson(root: string): string[] {
  const lessons = lessonsOfExercises(root);
  return exerciseIds(root)
    .filter((id) => !lessons.has(id))
    .map(
      (id) =>
        `test/exercises/${id} isn’t in any lesson, so it has no page. Write <Exercise id="${id}" /> in a lesson, and run npm run reset -- ${id}`,
    );
}

/** @throws ContentError for the first mistake in any of the exercise's files */
export function checkExercise(id: ExerciseId, root: string): void {
  checkSuite(id, root);
  const file = `test/exercises/${id}/${referenceSolutionFile(id)}`;
  const solution = readReferenceSolution(id, root);
  const imports = isScenarioExercise(id) ? [] : importsOf(parseSource(solution, file).program);
  if (!solution.includes('BEGIN SOLUTION'))
    throw new ContentError(
      `${file} leaves nothing to do. Put the learner’s part between the lines “// BEGIN SOLUTION: what to do” and “// END SOLUTION”.`,
    );
  const allowed = allowedModules(allowedImportsOf(id, root)[id]!);
  const unlisted = imports.find(({ from }) => !allowed.includes(from))?.from;
  if (unlisted !== undefined)
    throw new ContentError(
      `${file} can’t import '${unlisted}'. Copy that code into the file, or list a course module under "imports" or an exercise under "dependencies" in about.json.`,
    );
  for (const each of [id, ...transitiveExerciseDependencies(id, root)]) readStub(each, root);
  readBuggySolutions(id, root);
  readVariants(id, root);
}

function checkSuite(id: ExerciseId, root: string): void {
  const { suite } = exerciseFilePaths(id, root);
  const fail = (problem: string) => {
    throw new ContentError(`test/exercises/${id}/suite.test.ts ${problem}`);
  };
  if (!existsSync(suite)) fail('is missing. Write the exercise’s tests there, or delete its folder.');
  const { tests, imports } = readSuiteOutline(id, root);
  if (tests.length === 0) fail('has no tests. Add one with `it`.');
  if (!imports.includes(`#exercise/${id}`))
    fail(`doesn’t test the learner’s code. Import it from '#exercise/${id}', and use it in a test.`);
  const available = ['vitest', '#suite', `#exercise/${id}`, ...allowedModules(courseModules)];
  const other = imports.find((specifier) => !available.includes(specifier));
  if (other !== undefined)
    fail(
      `can’t import '${other}', because it runs in a sandbox. Copy that code into the file, or use vitest, #suite or a #course module.`,
    );
}
