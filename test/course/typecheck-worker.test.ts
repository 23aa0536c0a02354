import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { beforeAll, describe, expect, it } from 'vitest';
import { exerciseIds, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { solutionPathInEditor, isScenarioExercise } from '../../src/grading/verdict/solution-paths.ts';
import type { LanguageClient } from '../../src/grading/typecheck/language-client.ts';
import { createInMemoryLanguageService } from '../../src/grading/typecheck/language-service.ts';
import { readTypeLibrary } from '../../src/grading/cli/type-library.ts';
import {
  handleLanguageRequest,
  type LanguageRequestKind,
  type LanguageRequestParams,
} from '../../src/grading/typecheck/protocol.ts';
import type { SourceFiles } from '../../src/grading/sandbox/runner-types.ts';
import { typeScriptLibExportNames, trimTypeScript } from '../../src/plugins/editor/trim-typescript.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { badSubmissions } from './bad-submissions.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { openLanguageHost } from './typecheck-worker-host.ts';
import { cachedTest } from './cached.ts';

/**
 * The browser's worker uses a trimmed TypeScript, and Node the complete one. They must give the same results.
 */
let worker: LanguageClient;
const complete = createInMemoryLanguageService(await readTypeLibrary());
beforeAll(async () => {
  worker = await openLanguageHost();
});

const expectSameResponse = async <K extends LanguageRequestKind>(
  method: K,
  params: LanguageRequestParams[K],
) =>
  expect(
    await worker.request(method, params),
    `${method} ${JSON.stringify({ ...params, files: undefined })}`,
  ).toEqual(
    handleLanguageRequest(complete, { id: 0, method, params } as Parameters<typeof handleLanguageRequest>[1]),
  );

/** The worker's sources, apart from npm packages. */
const workerSources = [
  'src/grading/typecheck',
  'src/plugins/editor/typecheck-worker.ts',
  'test/course/typecheck-worker.test.ts',
  ...Object.keys(packageJson.imports).filter((name) => name.startsWith('#course/')),
];

const programs: { name: string; files: SourceFiles; sources: readonly string[] }[] = [
  ...readExamples().map(({ title, files, sources }) => ({ name: title, files, sources })),
  ...exerciseIds(repoRoot)
    .filter((id) => !isScenarioExercise(id))
    .map((id) => ({
      name: id,
      files: { [solutionPathInEditor(id)]: readReferenceSolution(id, repoRoot) },
      sources: [`test/exercises/${id}/solution.ts`],
    })),
];
const suiteInExample =
  "import { expect, it } from 'vitest';\n" +
  'it("adds", () => { const n = 1; expect(n + "1").toBe(n.toFix()); });\n';

it.each([...badSubmissions, { name: 'a suite in a live example', answer: suiteInExample }])(
  'finds the same problems in $name',
  ({ answer }) => expectSameResponse('diagnose', { files: { '/calculator.ts': answer } }),
);

describe.each(programs)('$name', { tags: 'sampled' }, ({ name, files, sources }) => {
  it('has the same problems in the page and in Node', () => expectSameResponse('diagnose', { files }));

  it('has the same types, definitions and completions at many positions', () =>
    cachedTest(`language-of-${name}`, [...workerSources, ...sources], async () => {
      for (const [path, text] of Object.entries(files)) {
        const words = [...text.matchAll(/(?<![\w$])[A-Za-z_$][\w$]*/g)].filter(
          (_, index) => index % 300 === 0,
        );
        for (const { index: offset } of words) {
          await expectSameResponse('hover', { files, path, offset });
          await expectSameResponse('definition', { files, path, offset });
        }
        for (const { index } of [...text.matchAll(/\.(?=\w)/g)].slice(0, 1))
          await expectSameResponse('complete', { files, path, offset: index + 1 });
      }
    }));
});

it.each([
  ['a name imported as a type', "import { type Random, seededRandom } from '#course/sim';\nRan", 'Random'],
  ['a name in scope', 'const mine = 1;\nmi', 'mine'],
  ['a keyword', 'ret', 'return'],
  ['a member that may be missing', 'declare const a: { b: number } | undefined;\na.', 'b'],
  ['a member written with a symbol', '[1].', 'values'],
  ['a word of a union', "const kind: 'open' | 'close' = '", 'open'],
  ['a property of an object that is expected', 'const p: { x: number; f(): void } = { ', 'x'],
  ['a member of a class to be overridden', 'class A { f() {} }\nclass B extends A { ', 'f'],
  ['a case of a switch', "declare const k: 'a' | 'b';\nswitch (k) { case ", '"a"'],
  ['a name in an import', "import { s } from '#course/sim';".slice(0, 10), 'seededRandom'],
  ['a tag in a comment', '/** @par', 'param'],
])('completes and describes %s the same in the page and in Node', async (_name, code, label) => {
  const place = { files: { '/a.ts': code }, path: '/a.ts', offset: code.length };
  await expectSameResponse('complete', place);
  await expectSameResponse('describe', { ...place, label });
});

describe('trimming TypeScript', () => {
  const source = readFileSync(createRequire(import.meta.url).resolve('typescript'), 'utf8');

  it('fails if its structure is unknown', () => {
    const expectedError = /the structure that src\/plugins\/editor\/trim-typescript\.ts expects/;
    expect(() => trimTypeScript('var typescript = {};', ['version'])).toThrow(expectedError);
    expect(() => trimTypeScript(source, ['neverHeardOf'])).toThrow(expectedError);
  });

  it('finds the exports of the complete compiler', () => {
    const names = typeScriptLibExportNames(source);
    expect(names.size).toBeGreaterThan(2_000);
    expect(names).toContain('createLanguageService');
  });
});
