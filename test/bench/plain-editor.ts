import { readdirSync, writeFileSync } from 'node:fs';
import { build } from 'esbuild';
import { learnerCompilerOptions } from '../../src/grading/typecheck/compiler-options.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/**
 * Builds the baseline for type checking, and returns its folder: a page with only CodeMirror, whose linter has our
 * delay and asks the unmodified TypeScript in a worker.
 */
export async function buildPlainEditor(code: string): Promise<string> {
  const folder = `${repoRoot}/.lockstep/plain-editor`;
  const contents = `
    import { linter } from '@codemirror/lint';
    import { EditorView } from '@codemirror/view';
    let worker;
    const find = (view) => !view.hasFocus ? [] : new Promise((resolve) => {
      worker ??= new Worker('worker.js');
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => resolve(data);
      worker.postMessage(view.state.doc.toString(), [port2]);
    });
    new EditorView({ doc: ${JSON.stringify(code)}, parent: document.body, extensions: linter(find, { delay: 100 }) });`;
  await build({ stdin: { contents, resolveDir: repoRoot }, bundle: true, outfile: `${folder}/page.js` });
  writeFileSync(
    `${folder}/index.html`,
    '<!doctype html><meta charset="utf-8"><body><script src="page.js"></script>',
  );

  const lib = `${repoRoot}/node_modules/typescript/lib`;
  const declarations = readdirSync(lib)
    .filter((name) => /^lib\.(es|decorators)/.test(name))
    .map((name) => [`/${name}`, readText(`${lib}/${name}`)]);
  writeFileSync(
    `${folder}/worker.js`,
    `${readText(`${lib}/typescript.js`)}
    const files = new Map(${JSON.stringify(declarations)});
    const service = ts.createLanguageService({
      getCompilationSettings: () => (${JSON.stringify(learnerCompilerOptions)}),
      getCurrentDirectory: () => '/',
      getDefaultLibFileName: () => '/lib.es2023.d.ts',
      getScriptFileNames: () => ['/index.ts'],
      getScriptVersion: (path) => files.get(path),
      getScriptSnapshot: (path) => ts.ScriptSnapshot.fromString(files.get(path)),
      fileExists: (path) => files.has(path),
      readFile: (path) => files.get(path),
    });
    onmessage = ({ data, ports }) => {
      files.set('/index.ts', data);
      ports[0].postMessage(service.getSemanticDiagnostics('/index.ts').map(({ start, length }) =>
        ({ from: start, to: start + length, severity: 'warning', message: '', markClass: 'cm-typeError' })));
    };`,
  );
  return folder;
}
