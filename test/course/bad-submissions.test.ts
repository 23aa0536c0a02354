import { expect, it } from 'vitest';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { explainFailure } from '../../src/grading/verdict/explain-failure.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { badSubmissions, correctSolution } from './bad-submissions.ts';

const exercise = 'fixture/calculator';

it.concurrent.each(badSubmissions)(
  'given $name, the grader says what is wrong and continues',
  { tags: 'sampled' },
  async (input) => {
    const [graded] = await gradeSubmissions(
      [{ exercise, text: input.answer }],
      `${repoRoot}/test/course/fixture`,
    );
    const { verdict } = graded!;
    const [typeWarning] = verdict.typeWarnings ?? [];
    const failure = verdict.tests.find((test) => test.failure)?.failure ?? verdict.failure;
    expect(verdict.outcome).toBe(input.outcome);
    expect(failure?.kind).toBe(input.kind);
    if (input.message)
      expect(failure!.testMessage ?? (failure!.message || explainFailure('', failure!).detail)).toMatch(
        input.message,
      );
    if (input.kind === 'wrong') expect(failure?.line).toBeUndefined();
    if (input.line !== undefined) expect(failure?.line).toBe(input.line);
    expect(typeWarning?.line).toBe(input.typeError?.line);
    if (input.typeError) expect(typeWarning?.message).toMatch(input.typeError.message);
    for (const [state, count] of Object.entries(input.tests ?? {})) {
      expect({ state, count: verdict.tests.filter((test) => test.state === state).length }).toEqual({
        state,
        count,
      });
    }
  },
);

it('continues after a native call that cannot be interrupted', async () => {
  const endless = `${correctSolution}new Array(2 ** 32 - 1).fill(0);\n`;
  const submissions = [endless, correctSolution, `${correctSolution}\n`].map((text) => ({ exercise, text }));
  const graded = await gradeSubmissions(submissions, `${repoRoot}/test/course/fixture`, { fresh: true });
  expect(graded.map(({ verdict }) => verdict.outcome)).toEqual(['failed', 'solved', 'solved']);
  expect(graded[0]!.verdict.failure?.kind).toBe('timed-out');
});
