import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  exerciseIds,
  exerciseFilePaths,
  filesUnder,
  lessonFiles,
  transitiveExerciseDependencies,
  readExerciseMetadata,
  readCatalogue,
  readReferenceSolution,
  readStarterBug,
  readStub,
  readTests,
} from '../../src/grading/cli/catalogue.ts';
import { gradeSubmissions, type GradedSubmission } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { dependencySourcesByPath } from '../../src/grading/verdict/exercise-dependencies.ts';
import { exportedNames } from '../../src/grading/verdict/static-checks.ts';
import {
  solutionPathInEditor,
  isScenarioExercise,
  referenceSolutionFile,
} from '../../src/grading/verdict/solution-paths.ts';
import { hintLevelsOf } from '../../src/grading/verdict/hint.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';
import { loadTypeChecker } from '../../src/grading/cli/load-type-checker.ts';
import { parseModule, stripTypes } from '../../src/grading/compiler/compile.ts';
import { renderTaskHtml } from '../../src/grading/cli/render-task.ts';
import { splitTaskAtRequirements } from '../../src/features/course/task-requirements.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { readBuggySolutions, readVariants } from '../../src/grading/cli/solution-patches.ts';
import { clusterTestCases } from '../../src/systems/raft/index.ts';
import { sampleOf } from './cached.ts';

/** Checks the requirements that every exercise must meet. Each failure message says how to fix it. */
const ids = exerciseIds(repoRoot);
const exercises = readCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);

/** The reference solutions of the exercises that this one may import. */
const dependencySolutions = (id: string) =>
  Object.fromEntries(
    transitiveExerciseDependencies(id, repoRoot).map((dependency) => [
      dependency,
      readReferenceSolution(dependency, repoRoot),
    ]),
  );

const testsNotInState = (verdict: Verdict, state: string) => [
  ...(verdict.failure ? [`the whole file: ${verdict.failure.message}`] : []),
  ...verdict.tests.filter((test) => test.state !== state).map((test) => `${test.name} (${test.state})`),
];

describe.each(ids)('%s', (id) => {
  const about = `test/exercises/${id}/about.json`;
  const exercise = exercises.find((each) => each.id === id)!;
  const solution = readReferenceSolution(id, repoRoot);
  const starterBug = readStarterBug(id, repoRoot);
  const bugs = readBuggySolutions(id, repoRoot);
  // The reference runs every seed. Each variant runs only one, which saves about 90 seconds.
  const variants = sampleOf(
    readVariants(id, repoRoot).map((variant, index) => ({ ...variant, seed: index + 1 })),
  );
  let stubVerdict: Verdict;
  let solutionVerdict: Verdict;
  let gradedBugs: readonly GradedSubmission[];
  let gradedVariants: readonly GradedSubmission[];

  beforeAll(async () => {
    const answer = { exercise: id, dependencies: dependencySolutions(id) };
    const submissions = [
      { ...answer, text: readStub(id, repoRoot) },
      { ...answer, text: solution },
      // test/e2e/grading-parity.spec.ts reuses the first bug's verdict, with its type warnings.
      ...bugs.map(({ text }, index) => ({ ...answer, text, checkTypes: index === 0 })),
      ...variants.map(({ text, seed }) => ({ ...answer, text, seed })),
    ];
    const [stub, reference, ...others] = await gradeSubmissions(submissions, repoRoot, { reuse: true });
    [stubVerdict, solutionVerdict] = [stub!.verdict, reference!.verdict];
    gradedBugs = others.slice(0, bugs.length);
    gradedVariants = others.slice(bugs.length);
  });

  it('has a title, a summary and exactly one lesson', () => {
    expect(exercise.title, `Write "title" in ${about}`).toBeTruthy();
    expect(exercise.summary, `Write "summary" in ${about}`).toBeTruthy();
    const containingLessons = lessonFiles(repoRoot).flatMap((file) =>
      [...readText(`${repoRoot}/${file}`).matchAll(new RegExp(`<Exercise\\s+id="${id}"`, 'g'))].map(
        () => file,
      ),
    );
    expect(containingLessons, `Write <Exercise id="${id}" /> in exactly one lesson`).toHaveLength(1);
  });

  const suite = `test/exercises/${id}/suite.test.ts`;
  const tests = readTests(id, repoRoot);

  it('has the same tests in the catalogue as in a run', () => {
    expect(
      tests.map(({ name }) => name),
      `A helper in ${suite} renames its test or defines several. Call \`it\` and \`describe\` directly`,
    ).toEqual(solutionVerdict.tests.map(({ name }) => name));
  });

  it('has hints that are sentences', () => {
    for (const { name, meta } of tests)
      for (const hint of hintLevelsOf(meta.hint ?? []))
        expect(hint, `${suite}: end the hint for “${name}” with a period or a question mark`).toMatch(
          /\S{3}.*[.?]$/,
        );
  });

  it.skipIf(isScenarioExercise(id))('has a list of requirements, to which its tests refer', () => {
    const { length } = splitTaskAtRequirements(renderTaskHtml(readStub(id, repoRoot))).points;
    const advice = 'Write a list of one to seven requirements in the task';
    expect(length, advice).toBeGreaterThanOrEqual(1);
    expect(length, advice).toBeLessThanOrEqual(7);
    expect(
      tests.some(({ meta }) => meta.requirement !== undefined),
      `${suite}: give each test that checks one requirement its number, as in { meta: { requirement: 1 } }`,
    ).toBe(true);
    for (const { name, meta } of tests)
      expect(
        meta.requirement ?? 0,
        `${suite}: the task has ${length} requirements. Correct \`requirement\` of “${name}”`,
      ).toBeLessThanOrEqual(length);
  });

  // Nothing else type-checks the stubs: `npx tsc -p .` leaves out the learner's files.
  it.skipIf(isScenarioExercise(id))('has no type errors in its stub or its solution', async () => {
    const diagnose = await loadTypeChecker();
    const file = solutionPathInEditor(id);
    for (const text of [readStub(id, repoRoot), solution])
      expect(diagnose({ ...dependencySourcesByPath(dependencySolutions(id)), [file]: text }, file)).toEqual(
        [],
      );
  });

  it.runIf(starterBug)('has a stub that fails only the test that catches its bug', () => {
    const { caughtBy } = bugs.find(({ name }) => name === starterBug!.name)!;
    const failed = stubVerdict.tests.filter(({ failure }) => failure).map(({ name }) => name);
    // A part that is left to do can keep that test from reaching the bug.
    const isToDo = stubVerdict.tests.some(({ name, state }) => name === caughtBy && state === 'todo');
    expect(stubVerdict.failure).toBeUndefined();
    expect(failed).toEqual(isToDo ? [] : [caughtBy]);
  });

  it.skipIf(starterBug)('has a stub in which every test is still to do', () => {
    expect(
      testsNotInState(stubVerdict, 'todo'),
      'a test passes or fails with the stub: let it call an unfinished part',
    ).toEqual([]);
    expect(stubVerdict.outcome).toBe('not-started');
  });

  it('has a solution that passes every test, and skips none', () => {
    expect(testsNotInState(solutionVerdict, 'passed')).toEqual([]);
    expect(solutionVerdict.outcome).toBe('solved');
  });

  it('has at least three buggy solutions, each caught by exactly the test that it names', () => {
    expect(
      bugs.length,
      `Write what learners get wrong into test/exercises/${id}/mistakes.diff`,
    ).toBeGreaterThanOrEqual(3);
    expect(new Set(bugs.map(({ name }) => name)).size, 'Two buggy solutions have the same name').toBe(
      bugs.length,
    );
    const caught = gradedBugs.map(({ verdict }, index) => ({
      mistake: bugs[index]!.name,
      failure: verdict.failure?.message,
      // A test that's skipped because an earlier step failed doesn't count as catching the bug.
      by: verdict.tests
        .filter(({ state }) => state !== 'passed' && state !== 'not-run')
        .map(({ name }) => name),
    }));
    expect(caught).toEqual(bugs.map(({ name, caughtBy }) => ({ mistake: name, by: [caughtBy] })));
  });

  it('accepts every correct variant of its solution', () => {
    const rejected = variants.flatMap(({ name }, index) => {
      const { verdict } = gradedVariants[index]!;
      return verdict.outcome === 'solved' ? [] : [{ name, failed: testsNotInState(verdict, 'passed') }];
    });
    expect(rejected, `test/exercises/${id}/variants.diff`).toEqual([]);
  });

  it('may not import a module that exports what the learner should write', async () => {
    for (const module of readExerciseMetadata(id, repoRoot).imports ?? []) {
      const path = (packageJson.imports as unknown as Record<string, string>)[module];
      expect(
        path,
        `"imports" in ${about} names ${module}, which is not a module of the course`,
      ).toBeDefined();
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

  // A learner's file differs from the stub as soon as they start, so only authors run this test.
  it.runIf(process.env['LOCKSTEP_AUTHOR'])(
    'has the stub in exercises/ that is generated from its solution',
    () => {
      const { answer } = exerciseFilePaths(id, repoRoot);
      expect(existsSync(answer) && readText(answer), 'Run: npm run maintain -- stubs').toBe(
        readStub(id, repoRoot),
      );
    },
  );
});

it('a solution may import only solutions to exercises that exist', () => {
  for (const id of ids)
    for (const dependency of readExerciseMetadata(id, repoRoot).dependencies ?? [])
      expect(ids, `"dependencies" in test/exercises/${id}/about.json`).toContain(dependency);
});

it('no solution runs the bug in another exercise’s starter code', () => {
  for (const id of ids.filter((each) => !readExerciseMetadata(each, repoRoot).fallsBackToReference))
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

it('every file belongs to an exercise', () => {
  const names = [
    'suite.test.ts',
    'about.json',
    'mistakes.diff',
    'variants.diff',
    'system.ts',
    'system.json',
    'model-check.ts',
    'decisions.json',
  ];
  const known = new Set(
    ids.flatMap((id) => [referenceSolutionFile(id), ...names].map((name) => `${id}/${name}`)),
  );
  expect(
    filesUnder(`${repoRoot}/test/exercises`, '').filter((file) => /\.\w+$/.test(file) && !known.has(file)),
  ).toEqual([]);
});
