/**
 * Runs the site's sandbox and type checker in a browser, and expects the same verdicts as in Node. Chromium and Node
 * both use V8, so the nightly run repeats this with LOCKSTEP_ENGINE=webkit.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { build } from 'esbuild';
import { courseModules } from '../../src/grading/compiler/course-modules.ts';
import {
  exerciseIds,
  exerciseFilePaths,
  allowedImportsOf,
  transitiveExerciseDependencies,
  readReferenceSolution,
  readStub,
} from '../../src/catalogue/catalogue.ts';
import { gradeSubmissions } from '../../src/grading/cli/grade.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readSuite } from '../../src/grading/cli/read-suite.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { DependencySources } from '../../src/grading/verdict/exercise-dependencies.ts';
import type { ExerciseId, Verdict } from '../../src/grading/verdict/verdict.ts';
import { compileSuite } from '../../src/grading/sandbox/compile-job.ts';
import { readExerciseGradingData } from '../../src/plugins/exercises/exercise-sources.ts';
import type { LazyExerciseData } from '../../src/features/exercise/load-exercise.ts';
import { buildTypecheckWorker } from '../../src/plugins/editor/typecheck-worker.ts';
import {
  bundleCourseModuleForSandbox,
  buildSandboxScript,
} from '../../src/plugins/editor/sandbox-bundles.ts';
import { badSubmissions } from '../course/bad-submissions.ts';
import { fallbackExercise, fallbackCases } from '../course/reference-fallback.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { test as base, expect, smoke } from './support/fixtures.ts';
import { openWebKit, type ScriptablePage } from './support/webkit.ts';

const test = base.extend<object, { gradingPage: ScriptablePage }>({
  gradingPage: [
    async ({ browser }, use) => {
      const scripts = await bundleGrader();
      const server = createServer((request, response) => {
        const script = scripts[request.url!];
        response.setHeader('content-type', `${script ? 'text/javascript' : 'text/html'}; charset=utf-8`);
        response.end(
          script ?? '<!doctype html><title>parity</title><body><script src="/client.js"></script>',
        );
      });
      await once(server.listen(0, '127.0.0.1'), 'listening');
      const page = process.env['LOCKSTEP_ENGINE'] === 'webkit' ? await openWebKit() : await browser.newPage();
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
      await use(page);
      await page.close();
      server.close();
    },
    { scope: 'worker' },
  ],
});

/** Returns scripts by URL path. /client.js defines `window.gradeSubmission`. */
async function bundleGrader(): Promise<Record<string, string>> {
  const [worker, course, frame, compiler, core, full] = await Promise.all([
    buildTypecheckWorker(),
    Promise.all(courseModules.map(async (name) => [name, await bundleCourseModuleForSandbox(name)] as const)),
    buildSandboxScript('frame'),
    buildSandboxScript('compiler'),
    buildSandboxScript('core'),
    buildSandboxScript('full'),
  ]);
  const client = await build({
    stdin: {
      contents: `
        import { solutionPathInEditor, isScenarioExercise } from './src/grading/verdict/solution-paths.ts';
        import { withTypeWarnings } from './src/grading/verdict/type-problems.ts';
        import { dependencySourcesByPath } from './src/grading/verdict/exercise-dependencies.ts';
        import { createLanguageClient } from './src/grading/typecheck/language-client.ts';
        import { createRunner } from './src/grading/sandbox/create-runner.ts';
        import { gradeWithDependencies } from './src/features/exercise/grade-with-dependencies.ts';
        const parts = ${JSON.stringify({ frame, compiler, core, full })};
        const course = ${JSON.stringify(Object.fromEntries(course))};
        const runner = createRunner({
          script: async (part) => parts[part],
          courseModule: async (name) => course[name],
        });
        const language = createLanguageClient(() => new Worker('/language.js'));
        const grade = (request) => {
          const path = solutionPathInEditor(request.exercise);
          const files = { ...dependencySourcesByPath(request.dependencies), [path]: request.solution };
          const types = isScenarioExercise(request.exercise)
            ? Promise.resolve({ [path]: [] })
            : language.request('diagnose', { files });
          const { verdict, stop } = runner.grade(request);
          return { verdict: Promise.all([verdict, types]).then(([tested, found]) => withTypeWarnings(tested, found[path])), stop };
        };
        const cache = { readPlain: () => null, writePlain() {} };
        window.gradeSubmission = ({ files, dependencies, ...request }) => {
          const grader = { grade, load: async (exercise) => files[exercise], cache };
          return gradeWithDependencies(request, files[request.exercise], dependencies, grader).verdict;
        };`,
      resolveDir: repoRoot,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'iife',
  });
  return { '/client.js': client.outputFiles[0]!.text, '/language.js': worker };
}

interface Submission {
  readonly exercise: ExerciseId;
  readonly solution: string;
  /** The learner's solutions to the exercises that this one imports. */
  readonly dependencies: DependencySources;
  /** What the page loads for this exercise and for those that it imports. */
  readonly files: Readonly<Record<ExerciseId, Partial<LazyExerciseData>>>;
  readonly seed?: number;
}

const gradeIn = (page: ScriptablePage, submission: Submission): Promise<Verdict> =>
  page.evaluate(
    (submission) =>
      (window as unknown as { gradeSubmission(submission: unknown): Promise<Verdict> }).gradeSubmission(
        submission,
      ),
    submission,
  );

const filesFor = (exercise: ExerciseId, course: string) =>
  Object.fromEntries(
    [exercise, ...transitiveExerciseDependencies(exercise, course)].map((id) => [
      id,
      readExerciseGradingData(id, course),
    ]),
  );

const ids = exerciseIds(repoRoot);
for (const exercise of ids) {
  const isFirstOfChapter = ids.find((id) => id.split('/')[0] === exercise.split('/')[0]) === exercise;
  test(
    `${exercise}: the stub, the solution and a buggy solution get the same verdicts as in Node`,
    isFirstOfChapter ? smoke : {},
    async ({ gradingPage }) => {
      const stub = readStub(exercise, repoRoot);
      const files = filesFor(exercise, repoRoot);
      const texts = [
        stub,
        readReferenceSolution(exercise, repoRoot),
        ...readBuggySolutions(exercise, repoRoot)
          .slice(0, 1)
          .map(({ text }) => text),
      ];
      // determinism.spec.ts compares whole runs with many seeds.
      const seed = /\bseeds\b/.test(readText(exerciseFilePaths(exercise, repoRoot).suite)) ? 1 : undefined;
      const inNode = await gradeSubmissions(
        texts.map((text) => ({ exercise, text, dependencies: {}, seed })),
        repoRoot,
        { reuse: true },
      );
      const verdicts = await Promise.all(
        texts.map((solution) => gradeIn(gradingPage, { exercise, solution, dependencies: {}, files, seed })),
      );
      expect(verdicts).toEqual(inNode.map(({ verdict }) => verdict));
    },
  );
}

const fixture = `${repoRoot}/test/course/fixture`;

test('an exercise that imports other solutions gets the same verdict as in Node', async ({ gradingPage }) => {
  const solution = readReferenceSolution(fallbackExercise, fixture);
  const files = filesFor(fallbackExercise, fixture);
  for (const { name, dependencies } of fallbackCases) {
    const [inNode] = await gradeSubmissions(
      [{ exercise: fallbackExercise, text: solution, dependencies }],
      fixture,
    );
    expect(
      await gradeIn(gradingPage, { exercise: fallbackExercise, solution, dependencies, files }),
      name,
    ).toEqual(inNode!.verdict);
  }
});

test('a suite with fakes and crashes gives the same verdicts as in Node', async ({ gradingPage }) => {
  const exercise = 'fixture/ship';
  const [stub, fixed] = [readStub(exercise, fixture), readReferenceSolution(exercise, fixture)];
  const files = filesFor(exercise, fixture);
  for (const solution of [stub, fixed, fixed.replace('await this.store.insert', 'this.store.insert')]) {
    const [inNode] = await gradeSubmissions([{ exercise, text: solution }], fixture);
    expect(await gradeIn(gradingPage, { exercise, solution, dependencies: {}, files })).toEqual(
      inNode!.verdict,
    );
  }
});

test('invalid code gets the same verdict as in Node, and leaves the page working', async ({
  gradingPage,
}) => {
  const exercise = 'fixture/calculator';
  const suite = compileSuite(exercise, readSuite(exercise, fixture), allowedImportsOf(exercise, fixture));
  const files = { [exercise]: { suite } };
  const inNode = await gradeSubmissions(
    badSubmissions.map(({ answer }) => ({ exercise, text: answer })),
    fixture,
  );
  const queue = badSubmissions.entries();
  const gradeRemaining = async () => {
    for (const [index, { name, answer: solution }] of queue) {
      const verdict = await gradeIn(gradingPage, { exercise, solution, dependencies: {}, files });
      expect(verdict, name).toEqual(inNode[index]!.verdict);
      expect(await gradingPage.title(), name).toBe('parity');
    }
  };
  // Two at a time, because many of them only wait for a timeout.
  await Promise.all([gradeRemaining(), gradeRemaining()]);
});
