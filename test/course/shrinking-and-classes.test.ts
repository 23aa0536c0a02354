import { expect, it } from 'vitest';
import { readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { formatTestFailure } from '../../src/grading/cli/format-failure.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/** Grades the reference solution with one part replaced. */
async function gradeWith(exercise: string, part: string, replacement: string, addition = '') {
  const solution = readReferenceSolution(exercise, repoRoot);
  expect(solution).toContain(part);
  const text = solution.replace(part, replacement) + addition;
  const [graded] = await gradeSubmissions([{ exercise, text, parts: {}, checkTypes: false }], repoRoot, {
    reuse: true,
  });
  const { outcome, tests } = graded!.verdict;
  const failed = tests.find(({ failure }) => failure);
  const lines =
    failed && formatTestFailure(failed.name, failed.failure!, { path: 'solution.ts', columns: 200 });
  return { outcome, failure: lines?.join('\n') };
}

it('shows the voter’s log', async () => {
  const { failure } = await gradeWith('raft/request-vote', '>=', '>');
  expect(failure).toMatch(/log: \[/);
});

it('accepts a state that is a class instance with private fields and getters', async () => {
  const { outcome, failure } = await gradeWith(
    'total-ordering/sequencer',
    'state: { nextSequence: entry.sequence + 1, entries }',
    'state: new Journal(entries)',
    `class Journal implements Sequencer {
      readonly #entries: Entry[];
      constructor(entries: Entry[]) { this.#entries = entries; }
      get entries() { return this.#entries; }
      get nextSequence() { return this.newestEntry.sequence + 1; }
      get newestEntry() { return this.#entries.at(-1)!; }
    }`,
  );
  expect(outcome, failure).toBe('solved');
});
