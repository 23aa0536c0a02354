import { describe, expect, it } from 'vitest';
import { transitiveExerciseDependencies, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { explainFailure } from '../../src/grading/verdict/explain-failure.ts';

const log = 'sorted(it.log, "term")';
const logOfTerm = `${log} && (it.log ?? []).every(({ term }) => !(term > it.currentTerm))`;
const committed = '!(it.commitIndex > it.log?.length)';

/**
 * What a correct solution can rely on: a JavaScript condition on `it`, which is each object in the arguments of a call.
 * These can't be in `variants.diff`, because the grader ignores generated calls on which a variant disagrees.
 */
const invariants: Readonly<Record<string, string>> = {
  'raft/append-entries': `${logOfTerm} && ${committed} && sorted(it.entries, "term") && !(it.prevLogTerm > it.term)`,
  'raft/request-vote': `${log} && ${committed}`,
  'raft/persist-before-reply': log,
  'raft/replicate-log': `${logOfTerm} && ${committed}`,
  'raft/run-election': 'unique(it.members) && (!it.members || it.members.includes(it.id))',
};

/** The reference solution, changed so that each exported function throws if an argument violates the invariant. */
function asserting(solution: string, invariant: string): string {
  const exported = /^export function (\w+)/gm;
  const wrappers = [...solution.matchAll(exported)].map(
    ([, name]) =>
      `export const ${name} = (...given) => (assertReachable(given), unchecked_${name}(...given));`,
  );
  const names = [...solution.matchAll(exported)].map(([, name]) => name).join('|');
  return `${solution.replace(exported, 'function $1').replace(new RegExp(`(?<!(?<!\\.\\.)\\.)\\b(${names})(?=[(<])`, 'g'), 'unchecked_$1')}
    ${wrappers.join('\n')}
    const valuesIn = (list, field) =>
      Array.isArray(list) ? list.map((item) => (field ? item?.[field] : item)).filter((each) => each !== undefined) : [];
    const unique = (list, field) => new Set(valuesIn(list, field)).size === valuesIn(list, field).length;
    const sorted = (list, field) => valuesIn(list, field).every((value, nth, all) => !(all[nth - 1] > value));
    function assertReachable(it) {
      if (typeof it !== 'object' || it === null) return;
      if (!(${invariant})) throw new Error('Unreachable: ' + JSON.stringify(it).slice(0, 400));
      Object.values(it).forEach(assertReachable);
    }`;
}

describe('the grader passes only reachable states', () => {
  it.each(Object.entries(invariants))('to %s', async (exercise, invariant) => {
    const text = asserting(readReferenceSolution(exercise, repoRoot), invariant);
    const parts = Object.fromEntries(
      transitiveExerciseDependencies(exercise, repoRoot).map((part) => [
        part,
        readReferenceSolution(part, repoRoot),
      ]),
    );
    const [graded] = await gradeSubmissions([{ exercise, text, parts, checkTypes: false }], repoRoot, {
      reuse: true,
    });
    const { failure, tests, outcome } = graded!.verdict;
    const problems = [{ name: 'the file', failure }, ...tests].flatMap(({ name, failure }) =>
      failure ? [`${name}: ${JSON.stringify(explainFailure(name, failure))}`] : [],
    );
    expect(outcome, problems.join('\n')).toBe('solved');
  });
});
