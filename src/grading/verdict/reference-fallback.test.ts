import { expect, it } from 'vitest';
import { resolveDependencies } from './reference-fallback.ts';

const references = { 'bank/book': 'book', 'bank/coin': 'coin' };

/** The parts that are judged, and those that the answer gets, if only the learner's `own` text is right. */
async function lend(answer: string, own: Readonly<Record<string, string>> = {}) {
  const judged: string[] = [];
  const stubs = { 'bank/book': 'stub', 'bank/coin': 'stub' };
  const judge = async (part: string, text: string) => {
    judged.push(part);
    return text.includes('own') ? undefined : 'fails 1 of its 2 tests';
  };
  return { ...(await resolveDependencies(answer, { own, stubs, references, judge })), judged };
}

it.each([
  "import { a } from '#exercise/bank/book';",
  'import {\n  a,\n  type B,\n} from "#exercise/bank/book";',
  "import * as book from '#exercise/bank/book'; export const a = 1;",
  "const a = 1; import b from '#exercise/bank/book'",
  "export { a } from '#exercise/bank/book';",
  "import '#exercise/bank/book';",
])('finds the part in %j', async (answer) => {
  expect((await lend(answer, { 'bank/book': 'wrong' })).lent).toEqual([
    { part: 'bank/book', why: 'fails 1 of its 2 tests' },
  ]);
});

it.each([
  "import type { A } from '#exercise/bank/book';",
  "import { type A, type B } from '#exercise/bank/book';",
  "export type { A } from '#exercise/bank/book';",
])('needs no verdict on a part of which only types are imported: %s', async (answer) => {
  expect(await lend(answer, { 'bank/book': 'wrong' })).toEqual({
    parts: { 'bank/book': 'book' },
    lent: [],
    judged: [],
  });
});

it.each([
  " * import { a } from '#exercise/bank/book';",
  "// import { a } from '#exercise/bank/book';",
  "import { a } from '#exercise/bank/unknown';",
])('ignores %s', async (answer) => {
  expect(await lend(answer)).toEqual({ parts: {}, lent: [], judged: [] });
});

it('gives a part of the learner its own parts in the same way, each one once', async () => {
  const book = "import '#exercise/bank/coin'; // own";
  const answer = "import '#exercise/bank/book';\nimport '#exercise/bank/coin';";
  expect(await lend(answer, { 'bank/book': book, 'bank/coin': 'stub' })).toEqual({
    parts: { 'bank/book': book, 'bank/coin': 'coin' },
    lent: [{ part: 'bank/coin', why: 'is not finished' }],
    judged: ['bank/book'],
  });
});
