// @module-tag every-commit
import { createServer, type Server } from 'node:http';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { courseModules } from '../../src/grading/compiler/course-modules.ts';
import {
  exerciseIds,
  filesOf,
  importsOf,
  partsOf,
  readSolution,
  readStub,
} from '../../src/grading/cli/catalogue.ts';
import { gradeAnswers } from '../../src/grading/cli/grade.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readSuite } from '../../src/grading/cli/suite.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import type { Parts } from '../../src/grading/verdict/dependencies.ts';
import type { ExerciseId, Verdict } from '../../src/grading/verdict/verdict.ts';
import { compileSuite } from '../../src/grading/sandbox/prepare.ts';
import { readExerciseFiles } from '../../src/plugins/exercise-sources.ts';
import type { ExerciseFiles } from '../../src/features/exercise/load-exercise.ts';
import { buildLanguageWorker } from '../../src/plugins/typecheck-worker.ts';
import { buildCourseModule, buildRuntime } from '../../src/plugins/sandbox-bundles.ts';
import { badInputs } from '../course/bad-input.ts';
import { lending, lendingCases } from '../course/lending.ts';
import { readMistakes } from '../../src/grading/cli/solution-patches.ts';
import { launch } from './browser.ts';
import { openWebKit, type AnyPage } from './webkit.ts';

/**
 * The scripts that the site gives to its frame, and its language worker, in a real browser: their messages must be the
 * same as in Node. Chromium has the engine of Node, so every night `LOCKSTEP_ENGINE=webkit` repeats this in Safari's.
 */
const engine = process.env['LOCKSTEP_ENGINE'] === 'webkit' ? 'WebKit' : 'Chromium';
let page: AnyPage;
let close: () => Promise<void>;
let server: Server;

beforeAll(async () => {
  const [worker, course, frame, compiler, core, full] = await Promise.all([
    buildLanguageWorker(),
    Promise.all(courseModules.map(async (name) => [name, await buildCourseModule(name)] as const)),
    buildRuntime('frame'),
    buildRuntime('compiler'),
    buildRuntime('core'),
    buildRuntime('full'),
  ]);
  const client = await build({
    stdin: {
      contents: `
        import { editorPath, isScenario } from './src/grading/verdict/answer-file.ts';
        import { joinTypes } from './src/grading/verdict/type-problems.ts';
        import { partFiles } from './src/grading/verdict/dependencies.ts';
        import { createLanguage } from './src/grading/typecheck/language.ts';
        import { createRunner } from './src/grading/sandbox/create-runner.ts';
        import { gradeWithParts } from './src/features/exercise/grade-with-parts.ts';
        const parts = ${JSON.stringify({ frame, compiler, core, full })};
        const course = ${JSON.stringify(Object.fromEntries(course))};
        const runner = createRunner({
          script: async (part) => parts[part],
          courseModule: async (name) => course[name],
        });
        const language = createLanguage(() => new Worker('/language.js'));
        const grade = (request) => {
          const path = editorPath(request.exercise);
          const files = { ...partFiles(request.parts), [path]: request.answer };
          const types = isScenario(request.exercise)
            ? Promise.resolve({ [path]: [] })
            : language.ask('diagnose', { files });
          const { verdict, stop } = runner.grade(request);
          return { ...joinTypes(verdict, types.then((found) => found[path]), request.answer), stop };
        };
        const memory = { readPlain: () => null, writePlain() {} };
        window.judge = ({ files, parts, ...request }) => {
          const grader = { grade, load: async (exercise) => files[exercise], memory };
          return gradeWithParts(request, files[request.exercise], parts, grader).typed;
        };`,
      resolveDir: root,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'iife',
  });
  const script = client.outputFiles[0]!.text;
  server = createServer((request, response) => {
    const text = { '/client.js': script, '/language.js': worker }[request.url!];
    response.setHeader('content-type', `${text ? 'text/javascript' : 'text/html'}; charset=utf-8`);
    response.end(text ?? '<!doctype html><title>parity</title><body><script src="/client.js"></script>');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  if (engine === 'WebKit') {
    page = await openWebKit();
    close = page.close;
  } else {
    const browser = await launch();
    page = await browser.newPage();
    close = () => browser.close();
  }
  await page.goto(`http://127.0.0.1:${(server.address() as { port: number }).port}/`);
});

afterAll(async () => {
  await close?.();
  server?.close();
});

const inBrowser = (question: Question): Promise<Verdict> =>
  page.evaluate(
    (question) => (window as unknown as { judge: (question: unknown) => Promise<Verdict> }).judge(question),
    question,
  );

interface Question {
  readonly exercise: ExerciseId;
  readonly answer: string;
  /** Empty for an exercise without a stub. */
  readonly stub: string;
  /** The learner's answers that this one can import. */
  readonly parts: Parts;
  /** What the page loads for this exercise and for its parts. */
  readonly files: Readonly<Record<ExerciseId, Partial<ExerciseFiles>>>;
  readonly seed?: number;
}

const filesFor = (exercise: ExerciseId, course: string) =>
  Object.fromEntries(
    [exercise, ...partsOf(exercise, course)].map((id) => [id, readExerciseFiles(id, course)]),
  );

describe.each(exerciseIds(root))('%s', (exercise) => {
  it(`gets the same verdict in ${engine} and in Node for stub, solution and a mistake`, async () => {
    const stub = readStub(exercise, root);
    const files = filesFor(exercise, root);
    const texts = [stub, readSolution(exercise, root), readMistakes(exercise, root)[0]!.text];
    // test/e2e/determinism.e2e.ts compares whole runs with many seeds.
    const seed = /\bseeds\b/.test(readText(filesOf(exercise, root).suite)) ? 1 : undefined;
    const inNode = await gradeAnswers(
      texts.map((text) => ({ exercise, text, parts: {}, seed })),
      root,
      { reuse: true },
    );
    const verdicts = await Promise.all(
      texts.map((answer) => inBrowser({ exercise, answer, stub, parts: {}, files, seed })),
    );
    expect(verdicts).toEqual(inNode.map(({ verdict }) => verdict));
  });
});

const fixture = `${root}/test/course/fixture`;

describe('an exercise that lends', () => {
  it(`gets the same parts and the same verdict in ${engine} and in Node`, async () => {
    const [stub, answer] = [readStub(lending, fixture), readSolution(lending, fixture)];
    const files = filesFor(lending, fixture);
    for (const { name, parts } of lendingCases) {
      const [inNode] = await gradeAnswers([{ exercise: lending, text: answer, parts }], fixture);
      expect(await inBrowser({ exercise: lending, answer, stub, parts, files }), name).toEqual(
        inNode!.verdict,
      );
    }
  });
});

describe('bad input', () => {
  const exercise = 'fixture/calculator';

  it(`gets the same verdict in ${engine} and in Node, and leaves the page working`, async () => {
    const suite = compileSuite(exercise, readSuite(exercise, fixture), importsOf(exercise, fixture));
    const files = { [exercise]: { suite } };
    const inNode = await gradeAnswers(
      badInputs.map(({ answer }) => ({ exercise, text: answer })),
      fixture,
    );
    const left = badInputs.entries();
    const lane = async () => {
      for (const [nth, { name, answer }] of left) {
        const verdict = await inBrowser({ exercise, answer, stub: '', parts: {}, files });
        expect(verdict, name).toEqual(inNode[nth]!.verdict);
        expect(await page.title(), name).toBe('parity');
      }
    };
    // Many of them only wait for a limit.
    await Promise.all([lane(), lane()]);
  });
});
