import { describe, expect, it } from 'vitest';
import {
  transitiveExerciseDependencies,
  readReferenceSolution,
  readStub,
} from '../../src/catalogue/catalogue.ts';
import { readVariants } from '../../src/catalogue/solution-patches.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';

/**
 * A solution may import solutions to other exercises. This one imports the log comparison from
 * raft/request-vote.
 */
const exercise = 'raft/pre-vote';
const solutionTo = (id: string) => readReferenceSolution(id, repoRoot);
const importingSolution = readVariants(exercise, repoRoot).find(
  ({ name }) => name === 'imports-the-comparison-of-logs',
)!.text;
const importLine = importingSolution.slice(0, importingSolution.lastIndexOf('#exercise/')).split('\n').length;

type Overrides = Readonly<Record<string, string>>;

const dependenciesWith = (overrides: Overrides) =>
  Object.fromEntries(
    transitiveExerciseDependencies(exercise, repoRoot).map((id) => [id, overrides[id] ?? solutionTo(id)]),
  );

async function grade(overrides: Overrides = {}): Promise<Verdict> {
  const [graded] = await gradeSubmissions([
    { exercise, text: importingSolution, dependencies: dependenciesWith(overrides) },
  ]);
  return graded!.verdict;
}

describe('a solution that imports solutions to other exercises', () => {
  it('is solved if they are correct', async () => {
    const { failure, tests, outcome } = await grade();
    expect({ failure, wrong: tests.filter(({ state }) => state !== 'passed') }).toEqual({ wrong: [] });
    expect(outcome).toBe('solved');
  });

  it('is still to do if one of them is, and says which', async () => {
    const { outcome, tests } = await grade({ 'raft/request-vote': readStub('raft/request-vote', repoRoot) });
    expect(outcome).toBe('in-progress');
    expect(new Set(tests.map(({ todo }) => todo))).toEqual(
      new Set([
        undefined,
        'raft/request-vote: compare the last terms, and the lengths if the terms are equal',
      ]),
    );
  });

  it.each([
    [
      'does not compile',
      'export const isUpToDate = (;',
      /^This file imports your solution to raft\/request-vote, which has an error\. Line 1 there: Unexpected token/,
    ],
    [
      'is empty',
      '',
      /^This file imports your solution to raft\/request-vote, which has an error\. This file is empty\./,
    ],
    [
      'imports something that its own exercise does not allow',
      "import { vote } from '#course/state-machines';\nexport const isUpToDate = vote;",
      /raft\/request-vote, which has an error\. Line 1 there: This file imports '#course\/state-machines'/,
    ],
  ])('says so if one of them %s', async (_, text, pattern) => {
    const { failure } = await grade({ 'raft/request-vote': text });
    expect(failure).toMatchObject({
      kind: 'does-not-compile',
      line: importLine,
      message: expect.stringMatching(pattern),
    });
  });

  it('fails, with a warning at the import, if one of them exports something else', async () => {
    expect(await grade({ 'raft/request-vote': 'export const vote = 1;' })).toMatchObject({
      outcome: 'failed',
      typeWarnings: [
        { line: importLine, message: expect.stringMatching(/has no exported member 'isUpToDate'/) },
      ],
    });
  });

  it('says that an endless loop is in another file', async () => {
    const endless = solutionTo('raft/request-vote').replace(
      'const { lastLogIndex,',
      'for (;;) {}\n  const { lastLogIndex,',
    );
    const { tests } = await grade({ 'raft/request-vote': endless });
    expect(tests.find(({ state }) => state === 'timed-out')!.failure!.message).toBe(
      'A loop in another file, which this one imports, ran for more than 1 second without finishing.',
    );
  });
});

describe('a dependency', () => {
  const order = `import { invoice } from '#exercise/fixture/invoice';
export const order = (prices: readonly number[]): string => {
  const total: number = invoice(prices);
  return \`\${total} in all\`;
};`;
  const invoice = `import { run } from '#course/state-machines';
import { add } from '#exercise/fixture/calculator';
export const invoice = (prices: readonly number[]): number =>
  run({ initial: 0, apply: (sum: number, price: number) => ({ state: add(sum, price), output: null }) }, prices).at(-1)!.state;`;
  const calculator = 'export const add = (a: number, b: number): number => a + b;';

  async function gradeOrder(overrides: Overrides = {}): Promise<Verdict> {
    const dependencies = { 'fixture/invoice': invoice, 'fixture/calculator': calculator, ...overrides };
    const answer = { exercise: 'fixture/order', text: order, dependencies };
    const [graded] = await gradeSubmissions([answer], `${repoRoot}/test/course/fixture`);
    return graded!.verdict;
  }

  it('may import what its own exercise allows: modules of the course, and further dependencies', async () => {
    expect(await gradeOrder()).toMatchObject({ outcome: 'solved' });
  });

  it('has the types of its own dependencies', async () => {
    const dependencies = {
      'fixture/invoice': `import { add } from '#exercise/fixture/calculator';
export const invoice = ([one = 0, two = 0]: readonly number[]) => add(one, two);`,
      'fixture/calculator': 'export const add = (a: number, b: number): string => `${a + b}`;',
    };
    expect((await gradeOrder(dependencies)).typeWarnings).toMatchObject([
      { line: 3, message: expect.stringContaining('is not assignable') },
    ]);
  });

  it('says in which file something is to do, even if it is imported indirectly', async () => {
    const stub = `import { unfinished } from '#course/unfinished';
export const add = (a: number, b: number): number => unfinished('add them');`;
    const { tests } = await gradeOrder({ 'fixture/calculator': stub });
    expect(tests[0]!.todo).toBe('fixture/calculator: add them');
  });

  it('may not import a solution that imports it', async () => {
    const back = "import { order } from '#exercise/fixture/order';\nexport const invoice = order;";
    const { failure } = await gradeOrder({ 'fixture/invoice': back });
    expect(failure).toMatchObject({
      kind: 'does-not-compile',
      line: 1,
      message: expect.stringMatching(
        /Line 1 there: These solutions have a circular import: fixture\/order → fixture\/invoice → fixture\/order\./,
      ),
    });
  });
});
