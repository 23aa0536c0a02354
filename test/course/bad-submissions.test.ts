import { beforeAll, expect, it } from 'vitest';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { explainFailure } from '../../src/grading/verdict/explain-failure.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';
import { badSubmissions, correctSolution, type BadSubmission } from './bad-submissions.ts';
import { sampleOf } from './cached.ts';

const exercise = 'fixture/calculator';
const inputs = sampleOf(badSubmissions);
const verdicts = new Map<BadSubmission, Verdict>();

beforeAll(async () => {
  const submissions = inputs.map(({ answer }) => ({ exercise, text: answer }));
  const graded = await gradeSubmissions(submissions, `${repoRoot}/test/course/fixture`);
  inputs.forEach((input, index) => verdicts.set(input, graded[index]!.verdict));
}, 600_000);

it.each(inputs)('given $name, the grader says what is wrong and continues', (input) => {
  const verdict = verdicts.get(input)!;
  const [typeWarning] = verdict.typeWarnings ?? [];
  const failure = verdict.tests.find((test) => test.failure)?.failure ?? verdict.failure;
  expect(verdict.outcome).toBe(input.outcome);
  expect(failure?.kind).toBe(input.kind);
  if (input.message)
    expect(failure!.testMessage ?? (failure!.message || explainFailure('', failure!).summary)).toMatch(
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
});

it('continues after a native call that cannot be interrupted', async () => {
  const endless = `${correctSolution}new Array(2 ** 32 - 1).fill(0);\n`;
  const submissions = [endless, correctSolution, `${correctSolution}\n`].map((text) => ({ exercise, text }));
  const graded = await gradeSubmissions(submissions, `${repoRoot}/test/course/fixture`, { fresh: true });
  expect(graded.map(({ verdict }) => verdict.outcome)).toEqual(['failed', 'solved', 'solved']);
  expect(graded[0]!.verdict.failure?.kind).toBe('timed-out');
});
