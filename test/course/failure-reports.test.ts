import { describe, expect, it } from 'vitest';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { formatTestFailure } from '../../src/grading/cli/format-failure.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

async function grade(exercise: string, text: string, course = repoRoot) {
  const [graded] = await gradeSubmissions([{ exercise, text, dependencies: {}, checkTypes: false }], course, {
    reuse: true,
  });
  const { outcome, tests } = graded!.verdict;
  const failed = tests.find(({ failure }) => failure);
  const lines =
    failed && formatTestFailure(failed.name, failed.failure!, { path: 'solution.ts', columns: 200 });
  return { outcome, tests, failed, report: lines?.join('\n') };
}

/** Grades the reference solution with one part replaced. */
function gradeWith(exercise: string, part: string, replacement: string, addition = '') {
  const solution = readReferenceSolution(exercise, repoRoot);
  expect(solution).toContain(part);
  return grade(exercise, solution.replace(part, replacement) + addition);
}

describe('a random test', () => {
  const [fixture, exercise] = [`${repoRoot}/test/course/fixture`, 'fixture/total'];

  it('finds a bug that the other tests miss, and names the seed, but no call whose result it didn’t compare', async () => {
    const { text } = readBuggySolutions(exercise, fixture)[0]!;
    const { tests, failed, report } = await grade(exercise, text, fixture);
    expect(tests.map(({ state }) => state)).toEqual(['passed', 'failed']);
    expect(report).toMatch(/npm test -- fixture\/total --seed \d+/);
    expect(failed!.failure!.calls, report).toBeUndefined();
  });

  it('accepts a correct solution in another style', async () => {
    const text = `export function totalOf(payments, account) {
      const totals = new Map();
      for (const each of payments) totals.set(each.account, (totals.get(each.account) ?? 0) + each.cents);
      return totals.get(account) ?? 0;
    }`;
    const { tests, report } = await grade(exercise, text, fixture);
    expect(
      tests.map(({ state }) => state),
      report,
    ).toEqual(['passed', 'passed']);
  });
});

it('explains a failed expect with the call whose result it compared', async () => {
  const { failed, report } = await gradeWith('raft/request-vote', '>=', '>');
  expect(failed!.failure!.calls).toHaveLength(1);
  expect(report).toMatch(/log: \[/);
});

it('leads with the solution’s exception and its line, and expects nothing that the test didn’t', async () => {
  const { report } = await grade(
    'state-machines/remove-nondeterminism',
    `export const toCommand = (request) => ({ ...request, receivedAt: new Date() });
    export class BookingService {
      apply(command) { return command.receivedAt.getTime(); }
    }`,
  );
  expect(report).toMatch(/^✗ Line 3 threw TypeError: command.receivedAt.getTime is not a function.\n/);
  expect(report).toMatch(/receivedAt: '2026-/);
  expect(report).not.toMatch(/holdId|expected|deterministic/i);
});

it('accepts a state that is a class instance with private fields and getters', async () => {
  const { outcome, report } = await gradeWith(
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
  expect(outcome, report).toBe('solved');
});
