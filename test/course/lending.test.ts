import { expect, it } from 'vitest';
import { exerciseIds, partsOf, readAbout, readSolution } from '../../src/grading/cli/catalogue.ts';
import { gradeAnswers } from '../../src/grading/cli/grade.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import type { Parts } from '../../src/grading/verdict/dependencies.ts';
import { lending, lendingCases } from './lending.ts';

const course = `${root}/test/course/fixture`;

const gradeBill = async (text: string, parts: Parts) => {
  const [graded] = await gradeAnswers([{ exercise: lending, text, parts }], course);
  return graded!.verdict;
};

it.each(lendingCases)('an exercise that lends is solved with $name', async ({ parts, lent }) => {
  const verdict = await gradeBill(readSolution(lending, course), parts);
  expect(verdict).toMatchObject({ outcome: 'solved', passed: 1 });
  expect(verdict.lent ?? []).toEqual(lent);
});

it('names no part that the answer does not import', async () => {
  const byItself = 'export const bill = () => 330;\n';
  expect(await gradeBill(byItself, {})).not.toHaveProperty('lent');
});

it('an exercise that lends is not one of its own parts', () => {
  for (const id of exerciseIds(root).filter((id) => readAbout(id, root).lends))
    for (const part of partsOf(id, root))
      expect(partsOf(part, root), `"parts" in test/exercises/${part}/about.json`).not.toContain(id);
});
