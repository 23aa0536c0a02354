import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { build, type BuildOptions, type Plugin } from 'esbuild';
import { buildTypecheckWorker } from '../../src/plugins/editor/typecheck-worker.ts';
import { buildInlineBootstrapScripts, buildSandboxScript } from '../../src/plugins/editor/sandbox-bundles.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { compileSuite } from '../../src/grading/sandbox/compile-job.ts';
import { compileProgram } from '../../src/grading/compiler/compile-program.ts';
import type { LazyExerciseData } from '../../src/features/exercise/load-exercise.ts';
import type { ExercisePageData, LiveExampleSource } from '../../src/features/exercise/page-data-types.ts';
import { program, vitestSuite } from './program.ts';
import { serveCounted, type Counted } from './serve.ts';

/**
 * Lockstep's own components on a plain React page, like the reference's: this compares only how code runs. As on the
 * site, the server has rendered the page. (The reference cannot be rendered in advance, because its bundler starts in
 * the browser.)
 */
export async function openOurs(): Promise<{ url: (query: string) => string; servers: Counted[] }> {
  const folder = `${repoRoot}/.lockstep/ours`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const page = await serveCounted(folder);
  const shared: BuildOptions = {
    bundle: true,
    jsx: 'automatic',
    define: { 'process.env.NODE_ENV': '"production"' },
    plugins: [await generated()],
    logLevel: 'error',
  };
  await build({
    ...shared,
    stdin: { contents: app + inBrowser, resolveDir: repoRoot, loader: 'tsx' },
    minify: true,
    format: 'esm',
    splitting: true,
    outdir: `${folder}/app`,
    chunkNames: '[name]-[hash]',
  });
  await build({
    ...shared,
    stdin: { contents: app + onServer, resolveDir: repoRoot, loader: 'tsx' },
    minify: true,
    platform: 'node',
    format: 'cjs',
    outfile: `${folder}/server.cjs`,
  });
  const { render } = createRequire(import.meta.url)(`${folder}/server.cjs`) as {
    render: (query: string) => string;
  };
  writeFileSync(folder + languageWorker, await buildTypecheckWorker());
  const { all, exceptLessons } = await buildInlineBootstrapScripts();
  const early = `${all};${exceptLessons}`;
  for (const [name, query] of Object.entries(pages)) {
    // `data-touched`: a lesson runs nothing before its reader does something, and the reference starts at once.
    writeFileSync(
      `${folder}/${name}.html`,
      `<!doctype html><html data-touched><meta charset="utf-8"><title>ours</title><link rel="stylesheet" href="/app/stdin.css"><div id="__docusaurus">${render(query)}</div><script>${early}</script><script type="module" src="/app/stdin.js"></script>`,
    );
  }
  const nameOf = (query: string) => Object.entries(pages).find(([, each]) => each === query)![0];
  return { url: (query) => `${page.origin}/${nameOf(query)}.html?${query}`, servers: [page] };
}

const languageWorker = '/app/language.js';

const pages = { one: '', six: 'n=6', tests: 'tests' };

const example: LiveExampleSource = {
  entry: '/index.ts',
  files: { '/index.ts': program },
  program: compileProgram({ '/index.ts': program }, '/index.ts'),
  expected: [],
};
const exercise: ExercisePageData = {
  id: 'bench/machine',
  title: 'Machine',
  summary: '',
  suite: '',
  task: '',
  stub: program,
  blanks: [],
  rules: [],
  hasSystem: false,
  hasModelCheck: false,
  lessonContinues: false,
  dependencies: [],
  tests: 20,
  minutes: 5,
  lesson: { title: 'Lesson', to: '/' },
  place: [1, 1],
};

const app = `
  import { LiveExample } from './src/components/lessons/LiveExample/LiveExample.tsx';
  import { ExerciseWorkspace } from './src/components/exercise/ExerciseWorkspace.tsx';
  const example = JSON.stringify(${JSON.stringify(example)});
  const exercise = ${JSON.stringify(exercise)};
  function App({ query }) {
    return query.has('tests')
      ? <ExerciseWorkspace exercise={exercise} />
      : Array.from({ length: Number(query.get('n') ?? 1) }, (_, i) => <LiveExample key={i} title={'Example ' + i} source={example} />);
  }
`;

const onServer = `
  import { renderToString } from 'react-dom/server';
  export const render = (query) => renderToString(<App query={new URLSearchParams(query)} />);
`;

const inBrowser = `
  import { hydrateRoot } from 'react-dom/client';
  const query = new URLSearchParams(location.search);
  hydrateRoot(document.getElementById('__docusaurus'), <App query={query} />);
  // The anchor's tests run as soon as they can; so do ours.
  if (query.has('tests')) {
    const timer = setInterval(() => {
      const check = [...document.querySelectorAll('button')].find((button) => button.textContent.startsWith('Check') && !button.disabled);
      if (check) { clearInterval(timer); check.click(); }
    }, 5);
  }
`;

/** Replacements for Docusaurus' own modules: a site with one page, in which a link is only its text. */
const docusaurus: Readonly<Record<string, string>> = {
  Link: 'export default ({ children }) => children;',
  useBaseUrl: 'export default (path) => path;',
  useBrokenLinks: 'export default () => ({ collectAnchor() {}, collectLink() {} });',
  useDocusaurusContext: `
    const context = { siteConfig: { baseUrl: '/', url: 'http://127.0.0.1', customFields: {} } };
    export default () => context;`,
  router: `
    const location = { pathname: '/', hash: '', search: '' };
    export const useLocation = () => location;
    export const useHistory = () => globalThis.history;`,
  globalData: `
    import { corePages } from './src/features/course/course-path.ts';
    const data = { chapters: [], chapterIds: [], coreSteps: corePages.map((path) => ({ path, title: path })) };
    export default { 'lockstep-exercises': { default: data } };`,
  client: `
    const docs = { versions: [{ docs: [] }] };
    export const useDocsData = () => docs;
    export const useDocsSidebar = () => undefined;`,
  'theme-common': "export const useColorMode = () => ({ colorMode: 'light' });",
};

/** What Docusaurus would generate and provide. */
async function generated(): Promise<Plugin> {
  const parts = Object.fromEntries(
    await Promise.all(
      (['frame', 'compiler', 'core', 'full'] as const).map(
        async (part) => [part, await buildSandboxScript(part)] as const,
      ),
    ),
  );
  const files: LazyExerciseData = {
    suite: compileSuite('bench/machine', { suite: vitestSuite }, {}),
    solution: { code: '', changed: [] },
    reference: '',
    stub: '',
    stubs: {},
    hints: {},
  };
  return {
    name: 'generated',
    setup(esbuild) {
      esbuild.onResolve({ filter: /^@generated\/|^@docusaurus\// }, ({ path }) => ({
        path,
        namespace: 'generated',
      }));
      esbuild.onLoad({ filter: /.*/, namespace: 'generated' }, ({ path }) => {
        const part = /lockstep-runtime\/default\/(\w+)\.lazy\.json$/.exec(path)?.[1];
        if (part) return { contents: JSON.stringify(parts[part]), loader: 'json' };
        if (path.includes('/lockstep-language/'))
          return { contents: JSON.stringify({ url: languageWorker }), loader: 'json' };
        if (path.endsWith('loaders')) {
          return {
            contents: `export const loaders = { 'bench/machine': async () => ({ default: ${JSON.stringify(files)} }) };`,
            loader: 'js',
          };
        }
        const module = docusaurus[path.split('/').at(-1)!];
        return module === undefined
          ? { errors: [{ text: `${path}: test/bench/ours.ts has no replacement for this module.` }] }
          : { contents: module, loader: 'js', resolveDir: repoRoot };
      });
    },
  };
}
