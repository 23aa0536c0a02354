import { expect, it } from 'vitest';
import { chooseDependencySources } from './reference-fallback.ts';

const references = { 'bank/book': 'book', 'bank/coin': 'coin' };

/**
 * Resolves a solution's dependencies and lists those that were graded. Only source code that contains `own`
 * passes.
 */
async function resolve(solution: string, own: Readonly<Record<string, string>> = {}) {
  const checked: string[] = [];
  const stubs = { 'bank/book': 'stub', 'bank/coin': 'stub' };
  const findProblem = async (dependency: string, text: string) => {
    checked.push(dependency);
    return text.includes('own') ? undefined : 'passes 1 of its 2 tests';
  };
  return { ...(await chooseDependencySources(solution, { own, stubs, references, findProblem })), checked };
}

it.each([
  "import { a } from '#exercise/bank/book';",
  'import {\n  a,\n  type B,\n} from "#exercise/bank/book";',
  "import {\n  a, // (log) => the entry's term;\n  /** b() */ b,\n} from '#exercise/bank/book';",
  "import * as book from '#exercise/bank/book'; export const a = 1;",
  "const a = 1; import b from '#exercise/bank/book'",
  "export { a } from '#exercise/bank/book';",
  "import '#exercise/bank/book';",
])('finds the dependency in %j', async (solution) => {
  expect((await resolve(solution, { 'bank/book': 'wrong' })).fallbacks).toEqual([
    { exercise: 'bank/book', reason: 'passes 1 of its 2 tests' },
  ]);
});

it.each([
  "import type { A } from '#exercise/bank/book';",
  "import { type A, type B } from '#exercise/bank/book';",
  "export type { A } from '#exercise/bank/book';",
])('doesn’t grade a type-only dependency: %s', async (solution) => {
  expect(await resolve(solution, { 'bank/book': 'wrong' })).toEqual({
    dependencies: { 'bank/book': 'book' },
    fallbacks: [],
    checked: [],
  });
});

it.each([
  " * import { a } from '#exercise/bank/book';",
  "// import { a } from '#exercise/bank/book';",
  "import { a } from '#exercise/bank/unknown';",
])('ignores %s', async (solution) => {
  expect(await resolve(solution)).toEqual({ dependencies: {}, fallbacks: [], checked: [] });
});

it('resolves transitive dependencies, each one once', async () => {
  const book = "import '#exercise/bank/coin'; // own";
  const solution = "import '#exercise/bank/book';\nimport '#exercise/bank/coin';";
  expect(await resolve(solution, { 'bank/book': book, 'bank/coin': 'stub' })).toEqual({
    dependencies: { 'bank/book': book, 'bank/coin': 'coin' },
    fallbacks: [{ exercise: 'bank/coin', reason: 'is not finished' }],
    checked: ['bank/book'],
  });
});
