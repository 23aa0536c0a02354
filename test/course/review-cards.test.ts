import { expect, it } from 'vitest';
import { readDependencySources } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { exerciseIdOfCard } from '../../src/features/review/card.ts';
import { reviewedDistractors } from '../../src/features/review/excluded-cards.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import brokenByRun from '../../src/features/review/broken-by-run.json' with { type: 'json' };
import chosen from '../../src/features/review/chosen.json' with { type: 'json' };
import { readSimulatableBuggySolutions } from '../../src/features/review/read-cards.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { questionGenerators } from '../../src/features/review/question-generators.ts';
import { readReviewPageDecks } from '../../src/plugins/exercises/review-cards-data.ts';
import { hasCounterexample } from './has-counterexample.ts';
import { cachedTest } from './cached.ts';

it('lists exactly the review cards whose buggy code has a counterexample', () =>
  cachedTest(
    'broken-by-run',
    [
      'src/systems/harness',
      'src/sim',
      'src/features/review',
      'test/exercises',
      'test/course/simulate-solution.ts',
    ],
    async () => {
      const found: string[] = [];
      for (const answer of Object.entries(readSimulatableBuggySolutions(repoRoot, chosen)))
        if (await hasCounterexample(answer)) found.push(answer[0]);
      expect(found, 'Run npm run maintain -- generate cards').toEqual(brokenByRun);
    },
  ));

it('has a deck for every generated question', () => {
  const decks = readReviewPageDecks(repoRoot).map(({ exercise }) => exercise);
  for (const { id } of questionGenerators) expect(decks).toContain(exerciseIdOfCard(id));
});

// The other cards offer only tests before the first one that fails, which exercises.test.ts checks.
it.each(Object.entries(reviewedDistractors))(
  'the bug %s passes the tests that its card offers',
  async (id, offered) => {
    const exercise = exerciseIdOfCard(id);
    const bug = readBuggySolutions(exercise, repoRoot).find(({ name }) => id === `${exercise}#${name}`);
    expect(bug, 'Update reviewedDistractors').toBeDefined();
    const dependencies = readDependencySources(exercise, repoRoot);
    const [graded] = await gradeSubmissions(
      [{ exercise, text: bug!.text, dependencies, checkTypes: false }],
      repoRoot,
      { reuse: true },
    );
    const passed = graded!.verdict.tests.filter(({ state }) => state === 'passed').map(({ name }) => name);
    expect(
      offered.filter((name) => !passed.includes(name)),
      'Update reviewedDistractors',
    ).toEqual([]);
  },
);
