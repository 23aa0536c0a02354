import { expect, it } from 'vitest';
import { readDependencySources, readReferenceSolution } from '../../../src/catalogue/catalogue.ts';
import { formatTestFailure } from '../../../src/grading/cli/format-failure.ts';
import { gradeSubmissions } from '../../../src/grading/cli/grade.ts';
import { readBuggySolutions, readVariants } from '../../../src/catalogue/solution-patches.ts';
import { explainFailure } from '../../../src/grading/verdict/explain-failure.ts';
import { readLabHash } from '../../../src/features/cluster-lab/lab-hash-codec.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';

const [server, capstone] = ['raft/raft-node', 'capstone/fault-injection'];

async function firstFailure(exercise: string, text: string, seed: number, isFull = false) {
  const dependencies = readDependencySources(exercise, repoRoot);
  const [graded] = await gradeSubmissions([
    { exercise, text, dependencies, seed, isFull, checkTypes: false },
  ]);
  const failure = graded!.verdict.tests.find(({ failure }) => failure)!.failure!;
  return {
    ...explainFailure('', failure),
    printed: formatTestFailure('', failure, { path: '', columns: 80 }).join('\n'),
  };
}

it.each(['sends-one-entry-at-a-time', 'advances-nextIndex-when-it-sends'])(
  'accepts a server with a no-op that announces commits and %s, in every stage and the capstone',
  { tags: 'sampled' },
  async (name) => {
    const designs: Record<string, string> = {
      'raft/replicate-log': name,
      'raft/server-replication': 'appends-a-no-op',
      [server]: 'announces-a-commit-immediately',
    };
    const read = (id: string) =>
      id in designs
        ? readVariants(id, repoRoot).find(({ name }) => name === designs[id])!.text
        : readReferenceSolution(id, repoRoot);
    const graded = await gradeSubmissions(
      ['raft/server-commit', 'raft/server-restart', capstone].map((exercise) => ({
        exercise,
        text: read(exercise),
        dependencies: readDependencySources(exercise, repoRoot, read),
      })),
    );
    // An import that fails its own tests would be a fallback.
    for (const { verdict } of graded)
      expect([verdict.outcome, verdict.fallbacks]).toEqual(['solved', undefined]);
  },
);

it('ends a stuck cluster’s failure with each server’s state, and prints its trace with --full', async () => {
  const { text } = readBuggySolutions(server, repoRoot).find(({ name }) => name.startsWith('skips-a-retry'))!;
  const { history, link, printed } = await firstFailure(server, text, 16);
  for (const line of history.slice(-3))
    expect(line).toMatch(
      /^At the end, n\d is a \w+ in term \d, with commitIndex 5\. Log: entries 1–6 from term 1$/,
    );
  expect((await readLabHash(link!.to.replace('/lab/', ''))).testFailure).toContain('has no response');
  expect(printed).not.toContain('n1 starts');
  expect((await firstFailure(server, text, 16, true)).printed).toMatch(/ 0ms +n1 starts[^]+\n2\d{3}ms /);
});

it.each([
  [server, 'const result =', "server.id === 'n2'"],
  [capstone, 'const before =', "request.key === 'c2'"],
])('starts with the exception and its line if %s throws in a cluster', async (exercise, place, condition) => {
  const solution = readReferenceSolution(exercise, repoRoot);
  const line = solution.split(place)[0]!.split('\n').length;
  const text = solution.replace(place, `if (${condition}) throw new RangeError('planted'); $&`);
  const { title, history } = await firstFailure(exercise, text, 1);
  expect(title).toBe(`Line ${line} threw RangeError: planted.`);
  expect(history.at(-1)).toMatch(/^At the end, /);
});
