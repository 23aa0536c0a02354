/** What every page and exercise needs, including a company's. */
import { expect, it } from 'vitest';
import {
  describeExercisesWithoutLesson,
  findBrokenExercises,
} from '../../src/catalogue/exercise-problems.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { isRenamed, otherContent } from './house-style.ts';
import { checkPages } from '../../src/plugins/markdown/front-matter.ts';

it('every page has valid front matter, and its own URL', () => expect(() => checkPages()).not.toThrow());

it('every exercise has valid files, and is in a lesson', () => {
  const problems = [
    ...findBrokenExercises(repoRoot, { thorough: true }).values(),
    ...describeExercisesWithoutLesson(repoRoot),
  ];
  expect(problems.length, problems.join('\n')).toBe(0);
});

it.runIf(process.env['LOCKSTEP_UPSTREAM'] && !isRenamed)(
  'house style applies to all of the course’s own content',
  () => {
    expect(
      otherContent,
      'In a company’s fork, change the title in docs/course.json. Otherwise, set houseStyle to true in the front matter or about.json of these',
    ).toEqual([]);
  },
);
