import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import {
  exerciseFolders,
  exerciseIds,
  exerciseFilePaths,
  exercisesInPage,
  lessonFiles,
  transitiveExerciseDependencies,
  readExerciseMetadata,
  readReferenceSolution,
  readStarterBug,
  readStub,
  readTests,
  readDependencySources,
} from '../../src/catalogue/catalogue.ts';
import { checkExercise } from '../../src/catalogue/exercise-problems.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { dependencySourcesByPath } from '../../src/grading/verdict/exercise-dependencies.ts';
import { applyEdits, type TextEdit } from '../../src/grading/compiler/text-edits.ts';
import { childNodes, exportedNames, type AnyNode } from '../../src/grading/compiler/ast.ts';
import { solutionPathInEditor, isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';
import { loadTypeChecker } from '../../src/grading/cli/load-type-checker.ts';
import { parseModule, stripTypes } from '../../src/grading/compiler/compile.ts';
import { renderTaskHtml } from '../../src/catalogue/render-task.ts';
import { splitTaskAtRequirements } from '../../src/features/exercise/task-requirements.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { readBuggySolutions, readVariants } from '../../src/catalogue/solution-patches.ts';
import { clusterTestCases } from '../../src/systems/raft/index.ts';
import { ownExercises } from './house-style.ts';
import { describeContent } from './describe-content.ts';

/** Checks the requirements that every exercise must meet. Each failure message says how to fix it. */
const tags = lessonFiles(repoRoot).flatMap((file) => exercisesInPage(readText(`${repoRoot}/${file}`)));

const testsNotInState = (verdict: Verdict, state: string) => [
  ...(verdict.failure ? [`the whole file: ${verdict.failure.message}`] : []),
  ...verdict.tests.filter((test) => test.state !== state).map((test) => `${test.name} (${test.state})`),
];

/** Empties every function but the constructors. That includes the given ones, which a learner can edit too. */
function withEmptyFunctions(source: string, id: string): string {
  const code = stripTypes(source, id);
  function editsIn(node: AnyNode): TextEdit[] {
    if (node['kind'] === 'constructor') return [];
    if (!node.type.includes('Function')) return childNodes(node).flatMap(editsIn);
    const { start, end } = node['body'] as AnyNode;
    return [{ start, end, text: '{}' }];
  }
  return applyEdits(code, editsIn(parseModule(code, id) as never));
}

describeContent(exerciseFolders(repoRoot), (id) => {
  checkExercise(id, repoRoot);
  const solution = readReferenceSolution(id, repoRoot);
  const starterBug = readStarterBug(id, repoRoot);
  const bugs = readBuggySolutions(id, repoRoot);
  const dependencies = readDependencySources(id, repoRoot);
  let stubVerdict: Verdict;
  let solutionVerdict: Verdict;

  async function grade(text: string, options?: { checkTypes?: boolean; seed?: number }): Promise<Verdict> {
    const submission = { exercise: id, dependencies, text, ...options };
    return (await gradeSubmissions([submission], repoRoot, { reuse: true }))[0]!.verdict;
  }

  beforeAll(async () => {
    [stubVerdict, solutionVerdict] = await Promise.all([grade(readStub(id, repoRoot)), grade(solution)]);
  });

  it('is in at most one lesson', () => {
    expect(tags.filter((tag) => tag === id).length, `Write <Exercise id="${id}" /> only once`).toBeLessThan(
      2,
    );
  });

  const suite = `test/exercises/${id}/suite.test.ts`;
  const tests = readTests(id, repoRoot);

  it('has the same tests in the catalogue as in a run', () => {
    expect(
      tests.map(({ name }) => name),
      `A helper in ${suite} renames its test or defines several. Call \`it\` and \`describe\` directly`,
    ).toEqual(solutionVerdict.tests.map(({ name }) => name));
  });

  const { length } = splitTaskAtRequirements(renderTaskHtml(readStub(id, repoRoot))).points;
  it('has tests that refer only to requirements that its task lists', () => {
    for (const { name, meta } of tests)
      expect(
        meta.requirement ?? 0,
        `${suite}: the task has ${length} requirements. Correct \`requirement\` of “${name}”`,
      ).toBeLessThanOrEqual(length);
  });

  // Nothing else type-checks the stubs: `npm run typecheck` leaves out the learner's files.
  it.skipIf(isScenarioExercise(id))('has no type errors in its stub or its solution', async () => {
    const diagnose = await loadTypeChecker();
    const file = solutionPathInEditor(id);
    for (const text of [readStub(id, repoRoot), solution])
      expect(diagnose({ ...dependencySourcesByPath(dependencies), [file]: text }, file)).toEqual([]);
  });

  it.runIf(starterBug)('has a stub whose first failure is the test that catches its bug', () => {
    const { caughtBy } = bugs.find(({ name }) => name === starterBug!.name)!;
    const failed = stubVerdict.tests.filter(({ failure }) => failure).map(({ name }) => name);
    // A part that is left to do can keep that test from reaching the bug.
    const isToDo = stubVerdict.tests.some(({ name, state }) => name === caughtBy && state === 'todo');
    expect(stubVerdict.failure).toBeUndefined();
    expect(failed[0]).toBe(isToDo ? undefined : caughtBy);
  });

  it('has a stub that doesn’t pass', () => {
    expect(stubVerdict.outcome, `${suite} must call the code between the SOLUTION markers`).not.toBe(
      'solved',
    );
    expect(stubVerdict.failure).toBeUndefined();
  });

  it.runIf(ownExercises.includes(id) && !starterBug)('has a stub in which every test is still to do', () => {
    expect(
      testsNotInState(stubVerdict, 'todo'),
      'a test passes or fails with the stub: let it call an unfinished part',
    ).toEqual([]);
    expect(stubVerdict.outcome).toBe('not-started');
  });

  it.runIf(ownExercises.includes(id) && !isScenarioExercise(id))(
    'isn’t solved by empty functions',
    async () => {
      const verdict = await grade(withEmptyFunctions(solution, id), { checkTypes: false });
      expect(verdict.failure).toBeUndefined();
      expect(
        verdict.tests.map(({ state }) => state),
        `${suite} must take its expectations from the task, and not from what the solution did`,
      ).toContain('failed');
    },
  );

  it('has a solution that passes every test, and skips none', () => {
    expect(testsNotInState(solutionVerdict, 'passed')).toEqual([]);
    expect(solutionVerdict.outcome).toBe('solved');
  });

  it('has a different name for each buggy solution', () => {
    const names = bugs.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
  });

  it.concurrent.each(bugs)(
    'catches $name first with the test that it names',
    { tags: 'sampled' },
    async (bug) => {
      // test/e2e/grading-parity.spec.ts reuses the first bug's verdict, with its type warnings.
      const { failure, tests } = await grade(bug.text, { checkTypes: bug === bugs[0] });
      // A test that's skipped because an earlier step failed doesn't count as catching the bug.
      const failed = tests.filter(({ state }) => state !== 'passed' && state !== 'not-run');
      expect(failure?.message).toBeUndefined();
      expect(failed[0]?.name, 'Name the first test that fails after `caught by:`').toBe(bug.caughtBy);
      expect(failed[0]?.failure?.requirement ?? 0, `The task has ${length} requirements`).toBeLessThanOrEqual(
        length,
      );
    },
  );

  const variants = readVariants(id, repoRoot);
  it.concurrent.each(variants)('accepts the variant $name', { tags: 'sampled' }, async (variant) => {
    // The reference runs every seed. Each variant runs only one, which saves about 90 seconds.
    const verdict = await grade(variant.text, { seed: variants.indexOf(variant) + 1 });
    expect(verdict.outcome, testsNotInState(verdict, 'passed').join('\n')).toBe('solved');
  });

  it('may not import a module that exports what the learner should write', async () => {
    for (const module of readExerciseMetadata(id, repoRoot).imports ?? []) {
      const path = (packageJson.imports as unknown as Record<string, string>)[module];
      const requiredExports = exportedNames(parseModule(stripTypes(solution, id), id));
      const moduleExports = Object.keys(
        (await import(/* @vite-ignore */ pathToFileURL(`${repoRoot}/${path}`).href)) as object,
      );
      expect(
        moduleExports.filter((name) => requiredExports.has(name)),
        `${module} would give the answer away`,
      ).toEqual([]);
    }
  });

  it('has the stub in exercises/ that is generated from its solution', () => {
    const { answer } = exerciseFilePaths(id, repoRoot);
    expect(
      existsSync(answer) && readText(answer),
      `The solution or its lesson has changed. Run: npm run reset -- ${id}`,
    ).toBe(readStub(id, repoRoot));
  });
});

it('counts the tests after a failure', async () => {
  const exercise = 'state-machines/bank-account';
  const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === 'keeps-the-last-cent')!;
  const [graded] = await gradeSubmissions([{ exercise, text, checkTypes: false }]);
  expect(graded!.verdict).toMatchObject({ passed: 7, total: 8 });
});

it('in sequencer, `recover` alone passes the tests that aren’t about retries or crashes', async () => {
  const exercise = 'total-ordering/sequencer';
  const text = readStub(exercise, repoRoot).replace(
    /unfinished\(.*\);/,
    'return { nextSequence: (log.at(-1)?.sequence ?? 0) + 1, entries: log };',
  );
  const [graded] = await gradeSubmissions([{ exercise, text, checkTypes: false }]);
  const tests = graded!.verdict.tests.filter(({ name }) =>
    /^(continues after the last|doesn’t change the state)/.test(name),
  );
  expect(tests.map(({ state }) => state)).toEqual(['passed', 'passed']);
});

it('ledger accepts an account that checks its balance before its status', async () => {
  const [exercise, account] = ['capstone/ledger', 'state-machines/bank-account'];
  const reference = readReferenceSolution(account, repoRoot).replace(
    'export function apply',
    'function rest',
  );
  const dependencies = {
    [account]: `${reference}
      export const apply = (account, command) =>
        command.kind === 'withdraw' && command.cents > account.balance
          ? { account, outcome: 'insufficient-funds' }
          : rest(account, command);`,
  };
  const text = readReferenceSolution(exercise, repoRoot);
  const [graded] = await gradeSubmissions([{ exercise, text, dependencies, checkTypes: false }]);
  expect(testsNotInState(graded!.verdict, 'passed')).toEqual([]);
});

it.each([
  ['total-ordering/in-order-delivery', 'buffers-every-copy', 2],
  ['total-ordering/quorum-commit', 'starts-before-position-0', 2],
  ['raft/request-vote', 'records-a-rejected-candidate', 2],
  ['raft/request-vote', 'keeps-its-vote-across-terms', 4],
  ['raft/append-entries', 'counts-the-entries-it-was-sent', 3],
  ['events/ship-paid-order', 'does-not-await-the-insert', 3],
  ['events/ship-exactly-once', 'does-not-await-the-query', 1],
  ['events/wallet-service', 'deduplicates-only-before-the-append', 2],
  ['events/wallet-service', 'updates-without-catching-up', 3],
  ['events/wallet-service', 'does-not-log-a-rejection', 4],
])('in %s, the first failure of %s is about requirement %i', async (exercise, bug, requirement) => {
  const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === bug)!;
  const [graded] = await gradeSubmissions([{ exercise, text, checkTypes: false }], repoRoot, { reuse: true });
  const first = graded!.verdict.tests.find(({ failure }) => failure)!;
  const { meta } = readTests(exercise, repoRoot).find(({ name }) => name === first.name)!;
  expect(first.failure!.requirement ?? meta.requirement).toBe(requirement);
});

it('no solution runs the bug in another exercise’s starter code', () => {
  for (const id of exerciseIds(repoRoot).filter(
    (each) => !readExerciseMetadata(each, repoRoot).fallsBackToReference,
  ))
    expect(
      transitiveExerciseDependencies(id, repoRoot).filter((dependency) =>
        readStarterBug(dependency, repoRoot),
      ),
      `These start with a bug, so write "fallsBackToReference": true in test/exercises/${id}/about.json`,
    ).toEqual([]);
});

it('raft/raft-node has a test for each cluster test case', () => {
  const names = readTests('raft/raft-node', repoRoot).map(({ name }) => name);
  expect(names.filter((name) => name.startsWith('a cluster › '))).toEqual(
    clusterTestCases.map(({ title }) => `a cluster › ${title}`),
  );
});
