import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import {
  exerciseIds,
  exerciseFilePaths,
  filesUnder,
  lessonFiles,
  dependenciesOf,
  readExerciseMetadata,
  readCatalogue,
  readReferenceSolution,
  readStub,
} from '../../src/grading/cli/catalogue.ts';
import { gradeSubmissions, type GradedSubmission } from '../../src/grading/cli/grade.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { dependencyFiles } from '../../src/grading/verdict/dependencies.ts';
import { exportedNames } from '../../src/grading/verdict/precheck.ts';
import { editorPath, isScenario, referenceSolutionFile } from '../../src/grading/verdict/solution-paths.ts';
import { hintLevelsOf } from '../../src/grading/verdict/hint.ts';
import type { Verdict } from '../../src/grading/verdict/verdict.ts';
import { openTypeCheck } from '../../src/grading/cli/checker.ts';
import { parseModule, stripTypes } from '../../src/grading/compiler/compile.ts';
import { renderTask } from '../../src/grading/cli/render-task.ts';
import { splitTask, testsByRequirement } from '../../src/features/course/task.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { readBuggySolutions, readVariants } from '../../src/grading/cli/solution-patches.ts';

/** The requirements for every exercise. Each failure says what to do. */
const ids = exerciseIds(root);
const exercises = readCatalogue(root).flatMap((chapter) => chapter.exercises);

/** Here, an answer imports the reference solutions of other exercises. */
const partsFor = (id: string) =>
  Object.fromEntries(dependenciesOf(id, root).map((part) => [part, readReferenceSolution(part, root)]));

const not = (verdict: Verdict, state: string) => [
  ...(verdict.failure ? [`the whole file: ${verdict.failure.message}`] : []),
  ...verdict.tests.filter((test) => test.state !== state).map((test) => `${test.name} (${test.state})`),
];

describe.each(ids)('%s', (id) => {
  const about = `test/exercises/${id}/about.json`;
  const exercise = exercises.find((each) => each.id === id)!;
  const solution = readReferenceSolution(id, root);
  const mistakes = readBuggySolutions(id, root);
  const variants = readVariants(id, root);
  let ofStub: Verdict;
  let ofSolution: Verdict;
  let ofMistakes: readonly GradedSubmission[];
  let ofVariants: readonly GradedSubmission[];

  beforeAll(async () => {
    const answer = { exercise: id, parts: partsFor(id) };
    const answers = [
      { ...answer, text: readStub(id, root) },
      { ...answer, text: solution },
      // A test must catch each mistake, whatever its types. test/e2e/grading-parity.spec.ts needs the whole verdict on the first.
      ...mistakes.map(({ text }, nth) => ({ ...answer, text, checkTypes: nth === 0 })),
      // The solution proves every seed. Each variant gets one of its own, which saves a minute and a half.
      ...variants.map(({ text }, nth) => ({ ...answer, text, seed: nth + 1 })),
    ];
    const [stub, right, ...others] = await gradeSubmissions(answers, root, { reuse: true });
    [ofStub, ofSolution] = [stub!.verdict, right!.verdict];
    ofMistakes = others.slice(0, mistakes.length);
    ofVariants = others.slice(mistakes.length);
  });

  it('has a title, a summary and exactly one lesson', () => {
    expect(exercise.title, `Write "title" in ${about}`).toBeTruthy();
    expect(exercise.summary, `Write "summary" in ${about}`).toBeTruthy();
    const holders = lessonFiles(root).flatMap((file) =>
      [...readText(`${root}/${file}`).matchAll(new RegExp(`<Exercise\\s+id="${id}"`, 'g'))].map(() => file),
    );
    expect(holders, `Write <Exercise id="${id}" /> in exactly one lesson`).toHaveLength(1);
  });

  it('has a hint for every test, and none for a test that does not exist', () => {
    const tests = ofSolution.tests.map(({ name }) => name);
    expect(
      Object.keys(exercise.hints),
      `"hints" in ${about} and the tests of the suite, in its order`,
    ).toEqual(tests);
    for (const [name, hints] of Object.entries(exercise.hints))
      for (const hint of hintLevelsOf(hints)) expect(hint, `the hint for "${name}"`).toMatch(/\S{3}.*[.?]$/);
  });

  // As strict as `npx tsc -p .`, which also checks the suites.
  it.skipIf(isScenario(id))(
    'has nothing that the editor would underline, in its stub or its solution',
    async () => {
      const diagnose = await openTypeCheck();
      const file = editorPath(id);
      for (const text of [readStub(id, root), solution])
        expect(diagnose({ ...dependencyFiles(partsFor(id)), [file]: text }, file)).toEqual([]);
    },
  );

  it('has a stub in which every test is still to do', () => {
    expect(
      not(ofStub, 'todo'),
      'a test passes or fails with the stub: let it call an unfinished part',
    ).toEqual([]);
    expect(ofStub.outcome).toBe('not-started');
  });

  it('has a solution that passes every test, and skips none', () => {
    expect(not(ofSolution, 'passed')).toEqual([]);
    expect(ofSolution.outcome).toBe('solved');
  });

  it('has at least three mistakes, each caught by exactly the test that it names', () => {
    expect(
      mistakes.length,
      `Write what learners get wrong into test/exercises/${id}/mistakes.diff`,
    ).toBeGreaterThanOrEqual(3);
    expect(new Set(mistakes.map(({ name }) => name)).size, 'Two mistakes have the same name').toBe(
      mistakes.length,
    );
    const caught = ofMistakes.map(({ verdict }, nth) => ({
      mistake: mistakes[nth]!.name,
      failure: verdict.failure?.message,
      // Tests that a suite skips because an earlier step is wrong catch nothing.
      by: verdict.tests
        .filter(({ state }) => state !== 'passed' && state !== 'not-run')
        .map(({ name }) => name),
    }));
    expect(caught).toEqual(mistakes.map(({ name, caughtBy }) => ({ mistake: name, by: [caughtBy] })));
  });

  it('accepts every correct answer that differs from its solution', () => {
    const refused = variants.flatMap(({ name }, nth) => {
      const { verdict } = ofVariants[nth]!;
      return verdict.outcome === 'solved' ? [] : [{ name, failed: not(verdict, 'passed') }];
    });
    expect(refused, `test/exercises/${id}/variants.diff`).toEqual([]);
  });

  it('may not import a module that exports what the learner should write', async () => {
    for (const module of readExerciseMetadata(id, root).imports ?? []) {
      const path = (packageJson.imports as unknown as Record<string, string>)[module];
      expect(
        path,
        `"imports" in ${about} names ${module}, which is not a module of the course`,
      ).toBeDefined();
      const asked = exportedNames(parseModule(stripTypes(solution, id), id));
      const given = Object.keys(
        (await import(/* @vite-ignore */ pathToFileURL(`${root}/${path}`).href)) as object,
      );
      expect(
        given.filter((name) => asked.has(name)),
        `${module} would give the answer away`,
      ).toEqual([]);
    }
  });

  // A learner's copy differs from the stub as soon as work begins, so only authors run this test.
  it.runIf(process.env['LOCKSTEP_AUTHOR'])('has the stub in exercises/ that is cut from its solution', () => {
    const { answer } = exerciseFilePaths(id, root);
    expect(existsSync(answer) && readText(answer), 'Run: npm run maintain -- stubs').toBe(readStub(id, root));
  });
});

it('an answer may import only answers to exercises that exist', () => {
  for (const id of ids)
    for (const part of readExerciseMetadata(id, root).parts ?? [])
      expect(ids, `"parts" in test/exercises/${id}/about.json`).toContain(part);
});

it('"rules" names the tests of each point of a task', () => {
  expect(ids.filter((id) => !isScenario(id)).flatMap(flawsInRules)).toEqual([]);
});

function flawsInRules(id: string): readonly string[] {
  const { hints, rules = [] } = readExerciseMetadata(id, root);
  const { points } = splitTask(renderTask(readStub(id, root)));
  const tests = Object.keys(hints);
  const proofs = testsByRequirement(rules, tests).flat();
  const missing = rules.flat().filter((beginning) => !tests.some((test) => test.startsWith(beginning)));
  const repeated = tests.filter((_, nth) => proofs.indexOf(nth) !== proofs.lastIndexOf(nth));
  return [
    ...(points.length < 1 || points.length > 7
      ? [`The task of ${id} has ${points.length} points. Write a list of one to seven.`]
      : []),
    ...(points.length !== rules.length
      ? [
          `The task of ${id} has ${points.length} points. Write as many lists in "rules", not ${rules.length}.`,
        ]
      : []),
    ...missing.map((beginning) => `No test of ${id} begins with “${beginning}”. Correct "rules".`),
    ...repeated.map((test) => `“${test}” is in two points of ${id}. Leave it in one list of "rules".`),
  ];
}

it('every file belongs to an exercise', () => {
  const names = [
    'suite.test.ts',
    'about.json',
    'mistakes.diff',
    'variants.diff',
    'play.ts',
    'system.ts',
    'system.json',
    'model-check.ts',
    'decisions.json',
  ];
  const known = new Set(
    ids.flatMap((id) => [referenceSolutionFile(id), ...names].map((name) => `${id}/${name}`)),
  );
  expect(
    filesUnder(`${root}/test/exercises`, '').filter((file) => /\.\w+$/.test(file) && !known.has(file)),
  ).toEqual([]);
});
