import { describe, expect, it } from 'vitest';
import { exerciseIds, dependenciesOf, readExerciseMetadata, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { readBuggySolutions } from '../../src/grading/cli/solution-patches.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { isScenario } from '../../src/grading/verdict/solution-paths.ts';
import { drawFailure } from '../../src/figures/failed-call.ts';
import { failureFeedback } from '../../src/features/exercise/feedback.ts';
import { cachedTest } from './cached.ts';

/** How many mistakes of each exercise are told. */
const each = 3;

describe.each(exerciseIds(root).filter((id) => !isScenario(id)))('a failure in %s', (exercise) => {
  it('is one story: headline, point, line and picture are about the same call', () =>
    cachedTest(
      `one story of ${exercise}`,
      [
        ...[exercise, ...dependenciesOf(exercise, root)].map((id) => `test/exercises/${id}`),
        'src/grading/sandbox/worker/sandbox.entry.ts',
      ],
      async () => {
        const parts = Object.fromEntries(
          dependenciesOf(exercise, root).map((part) => [part, readReferenceSolution(part, root)]),
        );
        const mistakes = readBuggySolutions(exercise, root).slice(0, each);
        const answers = mistakes.map(({ text }) => ({ exercise, text, parts, checkTypes: false }));
        const graded = await gradeSubmissions(answers, root);
        const names = Object.keys(readExerciseMetadata(exercise, root).hints);
        graded.forEach(({ verdict }, nth) => {
          const told = failureFeedback(verdict);
          const failure = verdict.tests.find(({ name }) => name === told?.test)?.failure;
          const about = mistakes[nth]!.name;
          expect(failure, about).toBeDefined();
          expect(names, about).toContain(told!.test);
          expect(told!.line, about).toBe(failure!.line);
          expect(told!.title.length, `${about}: ${told!.title}`).toBeLessThan(140);
          const [first] = failure!.differences ?? [];
          if (!first) return;
          // The headline, the note and the red value of the picture name the same wrong value.
          const value = (first.received ?? first.expected)!.slice(0, 12);
          expect(told!.title, about).toContain(value);
          if (told!.note !== undefined) expect(told!.note, about).toContain(value);
          const { yours } = drawFailure(failure!)!;
          expect(
            [...yours.answer, ...yours.after].some(({ isWrong }) => isWrong),
            about,
          ).toBe(true);
        });
      },
    ));
});
