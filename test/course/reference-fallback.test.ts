// @module-tag sampled
import { expect, it } from 'vitest';
import {
  exerciseIds,
  transitiveExerciseDependencies,
  readExerciseMetadata,
  readReferenceSolution,
} from '../../src/catalogue/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import type { DependencySources } from '../../src/grading/verdict/exercise-dependencies.ts';
import { fallbackExercise, fallbackCases } from './reference-fallback.ts';

const course = `${repoRoot}/test/course/fixture`;

const gradeBill = async (text: string, dependencies: DependencySources) => {
  const [graded] = await gradeSubmissions([{ exercise: fallbackExercise, text, dependencies }], course);
  return graded!.verdict;
};

it.each(fallbackCases)(
  'an exercise with reference fallback is solved with $name',
  async ({ dependencies, fallbacks }) => {
    const verdict = await gradeBill(readReferenceSolution(fallbackExercise, course), dependencies);
    expect(verdict).toMatchObject({ outcome: 'solved', passed: 1 });
    expect(verdict.fallbacks ?? []).toEqual(fallbacks);
  },
);

it('reports no fallback for a dependency that the solution does not import', async () => {
  const byItself = 'export const bill = () => 330;\n';
  expect(await gradeBill(byItself, {})).not.toHaveProperty('fallbacks');
});

it('an exercise with reference fallback does not depend on itself', () => {
  for (const id of exerciseIds(repoRoot).filter(
    (id) => readExerciseMetadata(id, repoRoot).fallsBackToReference,
  ))
    for (const dependency of transitiveExerciseDependencies(id, repoRoot))
      expect(
        transitiveExerciseDependencies(dependency, repoRoot),
        `"dependencies" in test/exercises/${dependency}/about.json`,
      ).not.toContain(id);
});
