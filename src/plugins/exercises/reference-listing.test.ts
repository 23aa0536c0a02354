import { expect, it } from 'vitest';
import { ownExercises } from '../../../test/course/house-style.ts';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import type { SolutionListing } from '../../features/exercise/load-exercise.ts';
import { readReferenceListing } from './reference-listing.ts';

const markedLines = ({ code, changed }: SolutionListing) =>
  changed.map((line) => code.split('\n')[line - 1]!.trim());

it('marks what the reference solution adds outside the learner’s methods too', () => {
  const listing = readReferenceListing('events/deterministic-replay', repoRoot);
  expect(listing.code).toMatch(/^export interface/);
  expect(markedLines(listing)).toContain('rate: number;');
  expect(markedLines(listing)).not.toContain('order: Order;');
});

it.each(ownExercises.filter((id) => !isScenarioExercise(id)))(
  '%s shows a solution without its task or markers',
  (id) => {
    const { code, changed } = readReferenceListing(id, repoRoot);
    expect(code).not.toMatch(/```|(BEGIN|END) SOLUTION/);
    expect(changed).not.toEqual([]);
  },
);
