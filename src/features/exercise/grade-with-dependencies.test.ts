import { expect, it } from 'vitest';
import { verdictFromTests, type Verdict } from '../../grading/verdict/verdict.ts';
import type { GradeRequest } from '../../grading/sandbox/runner-types.ts';
import { findUnsolved, gradeWithDependencies } from './grade-with-dependencies.ts';
import type { LazyExerciseData } from './load-exercise.ts';

const bank = "import { book } from '#exercise/bank/book';";
const filesOf = (stubs: LazyExerciseData['stubs']): LazyExerciseData => ({
  suite: { requiredExports: [], mayImport: {}, modules: {}, fieldNames: [] },
  solution: { code: '', changed: [] },
  reference: '',
  stub: '',
  hints: {},
  stubs,
  references: stubs,
});

/** A fake grader with a cache. Every solution passes unless it contains "wrong". */
function openPage() {
  const graded: string[] = [];
  const stored = new Map<string, string>();
  let finish = (_: Verdict) => {};
  const grade = ({ exercise, solution }: GradeRequest) => {
    graded.push(exercise);
    const state = solution.includes('wrong') ? ('failed' as const) : ('passed' as const);
    const verdict = solution.includes('slow')
      ? new Promise<Verdict>((resolve) => (finish = resolve))
      : Promise.resolve(verdictFromTests(exercise, [{ name: 'adds up', state }]));
    return { verdict, stop: () => finish(verdictFromTests(exercise, [])) };
  };
  const grader = {
    grade,
    load: async () => filesOf({}),
    cache: {
      readPlain: (name: string) => stored.get(name) ?? null,
      writePlain: (name: string, text: string) => void stored.set(name, text),
    },
  };
  return {
    check: (book: string) =>
      gradeWithDependencies(
        { exercise: 'bank/bank', solution: bank },
        filesOf({ 'bank/book': 'stub' }),
        { 'bank/book': book },
        grader,
      ),
    findUnsolved: (saved: Record<string, string>) =>
      new Promise((resolve) => findUnsolved(Object.keys(saved), async () => saved, grader, resolve)),
    /** The exercises that were graded since the last call. */
    takeGraded: () => graded.splice(0),
  };
}

it('grades a dependency once, and again when its text has changed', async () => {
  const { check, takeGraded } = openPage();
  const fallbacks = [{ exercise: 'bank/book', reason: 'passes 0 of its 1 tests' }];
  expect(await check('wrong').verdict).toMatchObject({ outcome: 'solved', fallbacks });
  expect(takeGraded()).toEqual(['bank/book', 'bank/bank']);
  expect(await check('wrong').verdict).toMatchObject({ outcome: 'solved', fallbacks });
  expect(takeGraded()).toEqual(['bank/bank']);
  expect(await check('right').verdict).not.toHaveProperty('fallbacks');
  expect(await check('right').verdict).not.toHaveProperty('fallbacks');
  expect(takeGraded()).toEqual(['bank/book', 'bank/bank', 'bank/bank']);
});

it('finds the unsolved exercises, without grading again what a check has graded', async () => {
  const { check, findUnsolved, takeGraded } = openPage();
  await check('wrong').verdict;
  takeGraded();
  expect(await findUnsolved({ 'bank/book': 'wrong', 'bank/fees': 'right' })).toEqual([
    { exercise: 'bank/book', reason: 'passes 0 of its 1 tests' },
  ]);
  expect(takeGraded()).toEqual(['bank/fees']);
});

it('does not cache the result for a dependency if the check is stopped', async () => {
  const { check, takeGraded } = openPage();
  const first = check('slow');
  await new Promise(setImmediate);
  first.stop();
  expect(await first.verdict).not.toHaveProperty('fallbacks');
  takeGraded();
  const second = check('slow');
  await new Promise(setImmediate);
  expect(takeGraded()).toEqual(['bank/book']);
  second.stop();
});
