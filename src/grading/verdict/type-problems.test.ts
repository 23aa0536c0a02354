import { describe, expect, it } from 'vitest';
import {
  isTypeError,
  combineTestsAndTypes,
  summarizeTypeErrors,
  withTypeProblems,
  type TypeProblem,
} from './type-problems.ts';
import { verdictFromTests, type TestVerdict } from './verdict.ts';
import { verdictSentence } from './format-verdict.ts';

const problem = (line: number, severity: TypeProblem['severity'] = 'error'): TypeProblem => ({
  line,
  column: 7,
  endLine: line,
  endColumn: 10,
  code: 2322,
  message: "Type 'string' is not assignable to type 'number'.",
  severity,
});
const passed: TestVerdict = { name: 'adds', state: 'passed' };
const failed: TestVerdict = {
  name: 'subtracts',
  state: 'failed',
  failure: { kind: 'wrong', name: 'AssertionError', message: 'expected 1 to be 2' },
};
const solution = 'one;\ntwo;\nconst n: number = "3";\n';
const solved = verdictFromTests('c/e', [passed]);

describe('a type error', () => {
  it('fails an exercise whose tests all pass, with its line, its message and the code around it', () => {
    const verdict = withTypeProblems(solved, [problem(3)], solution);
    expect(verdict.outcome).toBe('failed');
    expect(verdict.failure).toEqual({
      kind: 'does-not-compile',
      name: 'TypeError TS2322',
      message: "Type 'string' is not assignable to type 'number'.",
      line: 3,
      column: 7,
      frame: '  1 | one;\n  2 | two;\n> 3 | const n: number = "3";\n    |       ^\n  4 |',
    });
    expect(isTypeError(verdict.failure!)).toBe(true);
    expect(verdictSentence(verdict, 1)).toBe('The file has a type error on line 3. All 1 tests pass.');
  });

  it('leaves every test in its state', () => {
    const verdict = withTypeProblems(verdictFromTests('c/e', [passed, failed]), [problem(3)], solution);
    expect(verdict.tests).toEqual([passed, failed]);
    expect(verdict).toMatchObject({ passed: 1, total: 2 });
    expect(verdictSentence(verdict, 2)).toBe(
      'The file has a type error on line 3. 1 of 2 tests pass. 1 failed.',
    );
  });

  it('says how many more there are', () => {
    const message = (count: number) =>
      withTypeProblems(
        solved,
        Array.from({ length: count }, (_, at) => problem(at + 1)),
        solution,
      ).failure!.message;
    expect(message(2)).toMatch(/\. There is 1 more type error\.$/);
    expect(message(4)).toMatch(/\. There are 3 more type errors\.$/);
  });

  it('does not replace an earlier failure: a file that never got to its tests', () => {
    const broken = verdictFromTests('c/e', [], { kind: 'threw', name: 'Error', message: 'at once' });
    expect(withTypeProblems(broken, [problem(3)], solution)).toBe(broken);
    expect(isTypeError(broken.failure!)).toBe(false);
  });

  it('is always reported as an error', () => {
    expect(withTypeProblems(solved, [problem(1, 'warning'), problem(2, 'info')], solution)).toBe(solved);
    expect(withTypeProblems(solved, [], solution)).toBe(solved);
  });

  it('in an example is counted and located, with the file name if there are several', () => {
    const message = "Type 'string' is not assignable to type 'number'.";
    expect(summarizeTypeErrors([problem(3)])).toEqual({ count: '1 type error on', place: 'line 3', message });
    expect(summarizeTypeErrors([{ ...problem(3), file: 'account.ts' }, problem(5)])).toEqual({
      count: '2 type errors, the first on',
      place: 'line 3 of account.ts',
      message,
    });
    expect(summarizeTypeErrors([problem(3, 'info')])).toBeUndefined();
  });
});

describe('tests and types, checked at the same time', () => {
  /** Resolves after all promises that have already settled. */
  const later = <Value>(value: Value) => new Promise<Value>((resolve) => setTimeout(resolve, 0, value));

  it('give one verdict if the types are known first', async () => {
    const { verdict, typed } = combineTestsAndTypes(later(solved), Promise.resolve([problem(3)]), solution);
    expect((await verdict).outcome).toBe('failed');
    expect(await typed).toBe(await verdict);
  });

  it('give two if the types are late: that of the tests, then the complete one', async () => {
    const { verdict, typed } = combineTestsAndTypes(Promise.resolve(solved), later([problem(3)]), solution);
    expect((await verdict).outcome).toBe('solved');
    expect((await typed).outcome).toBe('failed');
  });

  it('give the tests’ own verdict if there are no type errors', async () => {
    const { verdict, typed } = combineTestsAndTypes(Promise.resolve(solved), later([]), solution);
    expect(await typed).toBe(await verdict);
  });

  it('do not wait for types that would change nothing', async () => {
    const broken = verdictFromTests('c/e', [], { kind: 'threw', name: 'Error', message: 'at once' });
    const never = new Promise<never>(() => {});
    expect(await combineTestsAndTypes(Promise.resolve(broken), never, solution).typed).toBe(broken);
  });

  it('keep the tests’ verdict if the types cannot be checked, and say why', async () => {
    const { verdict, typed } = combineTestsAndTypes(
      Promise.resolve(solved),
      Promise.reject(new Error('offline')),
      solution,
    );
    expect(await verdict).toBe(solved);
    await expect(typed).rejects.toThrow('offline');
  });
});
