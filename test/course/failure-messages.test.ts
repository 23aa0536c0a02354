import { describe, expect, it } from 'vitest';
import {
  exerciseIds,
  transitiveExerciseDependencies,
  readTests,
  readDependencySources,
} from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { failureFeedback } from '../../src/features/exercise/feedback.ts';
import { cachedTest } from './cached.ts';
import { ownExercises } from './house-style.ts';

/** How many buggy solutions of each exercise are checked. */
const bugsPerExercise = 3;

describe.each(exerciseIds(repoRoot).filter((id) => !isScenarioExercise(id)))(
  'a failure in %s',
  { tags: 'sampled' },
  (exercise) => {
    it.runIf(ownExercises.includes(exercise))(
      'leads with the exception or the test’s words, and marks no line for a wrong result',
      () =>
        cachedTest(
          `consistent feedback for ${exercise}`,
          [
            ...[exercise, ...transitiveExerciseDependencies(exercise, repoRoot)].map(
              (id) => `test/exercises/${id}`,
            ),
            'src/grading/sandbox/worker/sandbox.entry.ts',
          ],
          async () => {
            const dependencies = readDependencySources(exercise, repoRoot);
            const bugs = readBuggySolutions(exercise, repoRoot).slice(0, bugsPerExercise);
            const submissions = bugs.map(({ text }) => ({ exercise, text, dependencies, checkTypes: false }));
            const graded = await gradeSubmissions(submissions, repoRoot, { reuse: true });
            const names = readTests(exercise, repoRoot).map(({ name }) => name);
            graded.forEach(({ verdict }, index) => {
              const feedback = failureFeedback(verdict);
              const failure = verdict.tests.find(({ name }) => name === feedback?.test)?.failure;
              const bugName = bugs[index]!.name;
              expect(failure, bugName).toBeDefined();
              expect(names, bugName).toContain(feedback!.test);
              const { title, detail, line } = feedback!;
              if (failure!.kind === 'wrong') expect(line, bugName).toBeUndefined();
              if (failure!.kind === 'threw') expect(title, bugName).toContain(failure!.name);
              else if (failure!.testMessage)
                expect(failure!.testMessage, bugName).toContain(title.replace(/\.$/, ''));
              expect(detail, bugName).not.toBe('');
              expect(`${title} ${detail}`, bugName).not.toContain('…`');
            });
          },
        ),
    );
  },
);
