import { describe, expect, it } from 'vitest';
import {
  exerciseIds,
  transitiveExerciseDependencies,
  readExerciseMetadata,
  readReferenceSolution,
} from '../../src/grading/cli/catalogue.ts';
import { readBuggySolutions } from '../../src/grading/cli/solution-patches.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import { buildFailedTestFigure } from '../../src/figures/failed-call-figure.ts';
import { failureFeedback } from '../../src/features/exercise/feedback.ts';
import { cachedTest } from './cached.ts';

/** How many buggy solutions of each exercise are checked. */
const bugsPerExercise = 3;

describe.each(exerciseIds(repoRoot).filter((id) => !isScenarioExercise(id)))(
  'a failure in %s',
  (exercise) => {
    it('describes the same call in its headline, requirement, line and figure', () =>
      cachedTest(
        `consistent feedback for ${exercise}`,
        [
          ...[exercise, ...transitiveExerciseDependencies(exercise, repoRoot)].map(
            (id) => `test/exercises/${id}`,
          ),
          'src/grading/sandbox/worker/sandbox.entry.ts',
        ],
        async () => {
          const parts = Object.fromEntries(
            transitiveExerciseDependencies(exercise, repoRoot).map((part) => [
              part,
              readReferenceSolution(part, repoRoot),
            ]),
          );
          const bugs = readBuggySolutions(exercise, repoRoot).slice(0, bugsPerExercise);
          const submissions = bugs.map(({ text }) => ({ exercise, text, parts, checkTypes: false }));
          const graded = await gradeSubmissions(submissions, repoRoot, { reuse: true });
          const names = Object.keys(readExerciseMetadata(exercise, repoRoot).hints);
          graded.forEach(({ verdict }, index) => {
            const feedback = failureFeedback(verdict);
            const failure = verdict.tests.find(({ name }) => name === feedback?.test)?.failure;
            const bugName = bugs[index]!.name;
            expect(failure, bugName).toBeDefined();
            expect(names, bugName).toContain(feedback!.test);
            expect(feedback!.line, bugName).toBe(failure!.line);
            expect(feedback!.title.length, `${bugName}: ${feedback!.title}`).toBeLessThan(140);
            const [first] = failure!.differences ?? [];
            if (!first) return;
            // The headline, the note and the value highlighted in the figure must all show the same wrong
            // value.
            const value = (first.received ?? first.expected)!.slice(0, 12);
            expect(feedback!.title, bugName).toContain(value);
            if (feedback!.note !== undefined) expect(feedback!.note, bugName).toContain(value);
            const { yours } = buildFailedTestFigure(failure!)!;
            expect(
              [...yours.answer, ...yours.after].some(({ isWrong }) => isWrong),
              bugName,
            ).toBe(true);
          });
        },
      ));
  },
);
