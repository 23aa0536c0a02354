import { beforeAll, expect, it } from 'vitest';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { isTypeError } from '../../src/grading/verdict/type-problems.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';
import { badInputs, rightAnswer, type BadInput } from './bad-input.ts';

const exercise = 'fixture/calculator';
const verdicts = new Map<BadInput, Verdict>();

beforeAll(async () => {
  const answers = badInputs.map(({ answer }) => ({ exercise, text: answer }));
  const graded = await gradeSubmissions(answers, `${root}/test/course/fixture`);
  badInputs.forEach((input, index) => verdicts.set(input, graded[index]!.verdict));
}, 600_000);

it.each(badInputs)('given $name, the grader says what is wrong and continues', (input) => {
  const verdict = verdicts.get(input)!;
  const ofTypes = verdict.failure && isTypeError(verdict.failure) ? verdict.failure : undefined;
  const ofTests = verdict.tests.find((test) => test.failure)?.failure;
  const failure = ofTests ?? (ofTypes ? undefined : verdict.failure);
  expect(verdict.outcome).toBe(input.outcome);
  expect(failure?.kind).toBe(input.kind);
  if (input.says) expect(failure?.message).toMatch(input.says);
  if (input.line !== undefined) expect(failure?.line).toBe(input.line);
  expect(ofTypes?.line).toBe(input.typeError?.line);
  if (input.typeError) expect(ofTypes?.message).toMatch(input.typeError.says);
  for (const [state, count] of Object.entries(input.tests ?? {})) {
    expect({ state, count: verdict.tests.filter((test) => test.state === state).length }).toEqual({
      state,
      count,
    });
  }
});

it('continues after a call during which no thread can be stopped', async () => {
  const endless = `${rightAnswer}new Array(2 ** 32 - 1).fill(0);\n`;
  const answers = [endless, rightAnswer, `${rightAnswer}\n`].map((text) => ({ exercise, text }));
  const graded = await gradeSubmissions(answers, `${root}/test/course/fixture`, { fresh: true });
  expect(graded.map(({ verdict }) => verdict.outcome)).toEqual(['failed', 'solved', 'solved']);
  expect(graded[0]!.verdict.failure?.kind).toBe('timed-out');
});
