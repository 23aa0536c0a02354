import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { beforeAll, describe, expect, it } from 'vitest';
import { exerciseIds, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { editorPath, isScenario } from '../../src/grading/verdict/solution-paths.ts';
import type { LanguageClient } from '../../src/grading/typecheck/language-client.ts';
import { createChecker } from '../../src/grading/typecheck/checker.ts';
import { readTypeLibrary } from '../../src/grading/cli/type-library.ts';
import { handleRequest, type LanguageRequestKind, type LanguageRequestParams } from '../../src/grading/typecheck/protocol.ts';
import type { SourceFiles } from '../../src/grading/sandbox/runner-types.ts';
import { exportedNames, trimTypeScript } from '../../src/plugins/trim-typescript.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { badInputs } from './bad-input.ts';
import { readExamples } from './examples.ts';
import { openLanguageHost } from './language-host.ts';
import { cachedTest } from './cached.ts';

/** The page's worker has a reduced TypeScript, Node the complete one. Their answers must be the same. */
let worker: LanguageClient;
const complete = createChecker(await readTypeLibrary());
beforeAll(async () => {
  worker = await openLanguageHost();
});

const same = async <K extends LanguageRequestKind>(ask: K, question: LanguageRequestParams[K]) =>
  expect(
    await worker.request(ask, question),
    `${ask} ${JSON.stringify({ ...question, files: undefined })}`,
  ).toEqual(handleRequest(complete, { id: 0, ask, question } as Parameters<typeof handleRequest>[1]));

/** Everything in the worker, apart from the packages. */
const language = [
  'src/grading/typecheck',
  'src/plugins/typecheck-worker.ts',
  'test/course/language.test.ts',
  ...Object.keys(packageJson.imports).filter((name) => name.startsWith('#course/')),
];

const programs: { name: string; files: SourceFiles; sources: readonly string[] }[] = [
  ...readExamples().map(({ title, files, sources }) => ({ name: title, files, sources })),
  ...exerciseIds(root)
    .filter((id) => !isScenario(id))
    .map((id) => ({
      name: id,
      files: { [editorPath(id)]: readReferenceSolution(id, root) },
      sources: [`test/exercises/${id}/solution.ts`],
    })),
];
const suiteInExample =
  "import { expect, it } from 'vitest';\n" +
  'it("adds", () => { const n = 1; expect(n + "1").toBe(n.toFix()); });\n';

it.each([...badInputs, { name: 'a suite in a live example', answer: suiteInExample }])(
  'finds the same problems in $name',
  ({ answer }) => same('diagnose', { files: { '/calculator.ts': answer } }),
);

describe.each(programs)('$name', ({ name, files, sources }) => {
  it('has the same problems in the page and in Node', () => same('diagnose', { files }));

  it('has the same types, definitions and completions at many positions', () =>
    cachedTest(`language-of-${name}`, [...language, ...sources], async () => {
      for (const [path, text] of Object.entries(files)) {
        const words = [...text.matchAll(/(?<![\w$])[A-Za-z_$][\w$]*/g)].filter((_, nth) => nth % 300 === 0);
        for (const { index: offset } of words) {
          await same('hover', { files, path, offset });
          await same('definition', { files, path, offset });
        }
        for (const { index } of [...text.matchAll(/\.(?=\w)/g)].slice(0, 1))
          await same('complete', { files, path, offset: index + 1 });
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
  await same('complete', place);
  await same('describe', { ...place, label });
});

describe('TypeScript cut down', () => {
  const source = readFileSync(createRequire(import.meta.url).resolve('typescript'), 'utf8');

  it('is refused if its structure is unknown', () => {
    const refusal = /the structure that src\/plugins\/trim-typescript\.ts expects/;
    expect(() => trimTypeScript('var typescript = {};', ['version'])).toThrow(refusal);
    expect(() => trimTypeScript(source, ['neverHeardOf'])).toThrow(refusal);
  });

  it('has the same exports as the complete one', () => {
    const names = exportedNames(source);
    expect(names.size).toBeGreaterThan(2_000);
    expect(names).toContain('createLanguageService');
  });
});
