import type { IncomingMessage, ServerResponse } from 'node:http';
import { fileURLToPath } from 'node:url';
import type { Plugin } from '@docusaurus/types';
import { fingerprint } from '../grading/cli/fingerprint.ts';
import { root } from '../lib/node/repo-root.ts';

/** Not NODE_ENV: `docusaurus build --dev` is a build too. */
export const isDevServer = process.argv.includes('start');

/**
 * A build makes everything. `npm start` shows the first page sooner, because it makes what takes seconds only when a
 * page asks for it: the other pages, and whatever else the code loads late.
 */
export default function latePlugin(): Plugin {
  let compile: Middleware;
  const start = (compiler: { webpack: { lazyCompilationMiddleware: (compiler: unknown) => Middleware } }) => {
    compile = compiler.webpack.lazyCompilationMiddleware(compiler);
  };
  return {
    name: 'lockstep-late',
    configureWebpack: () =>
      isDevServer
        ? {
            lazyCompilation: { entries: false, imports: true },
            plugins: [{ apply: start as never }],
            // Docusaurus puts all styles into one file, which an open page does not load again.
            optimization: { splitChunks: { cacheGroups: { styles: false } } },
            // Docusaurus has every page compiled, in order to know which ones have loaded.
            module: {
              rules: [
                rule(/[\\/]\.docusaurus[\\/]registry\.js$/, {
                  make: (text) => text.replaceAll('require.resolveWeak', ''),
                }),
              ],
            },
            ...before((...request) => compile(...request)),
          }
        : {},
  };
}

type Bundling = Pick<Plugin, 'configureWebpack'>;
type Next = (error?: unknown) => void;
type Middleware = (request: IncomingMessage, response: ServerResponse, next: Next) => unknown;

/**
 * Makes a file of the static folder when a page first asks the dev server for it.
 *
 * @param address how its path begins, with the base path
 */
export function lateFile(address: string, make: () => Promise<unknown>): object {
  let made: Promise<unknown> | undefined;
  return before((request, _response, next) =>
    request.url?.startsWith(address) ? (made ??= make()).then(() => next(), next) : next(),
  );
}

/**
 * Makes the data of a plugin when the bundler reaches it. The plugin creates each file with the text `lateKey(id)`.
 * The server gets none, because it renders pages without running a program.
 *
 * @param reads the folder that changes the data while the dev server runs
 */
export const lateData = (
  plugin: string,
  reads: string,
  make: (id: string) => string | Promise<string>,
): Bundling => ({
  configureWebpack: (_config, isServer) => ({
    module: {
      rules: [
        rule(new RegExp(String.raw`[\\/]${plugin}[\\/]default[\\/].*\.late\.json$`), {
          make: isServer ? () => 'null' : (key) => make((JSON.parse(key) as Key).id),
          reads: `${root}/${reads}`,
        }),
      ],
    },
  }),
});

interface Key {
  readonly id: string;
  /** Prevents the bundler from using what it stored for other sources. */
  readonly sources: string;
}

let sources: string | undefined;
export const lateKey = (id: string): string =>
  JSON.stringify({ id, sources: (sources ??= fingerprint(['src', 'test/exercises'])) } satisfies Key);

interface Made {
  readonly make: (text: string) => string | Promise<string>;
  /** A folder; when it changes while the dev server runs, the text is made again. */
  readonly reads?: string;
}

const rule = (test: RegExp, options: Made) => ({
  test,
  loader: fileURLToPath(new URL('late-loader.js', import.meta.url)),
  options,
});

/** Docusaurus merges this into the options of webpack-dev-server, which also serves for Rspack. */
const before = (middleware: Middleware): object => ({
  devServer: {
    setupMiddlewares(all: object[]) {
      all.unshift({ name: 'lockstep-late', middleware });
      // Docusaurus also has a function with this name. The merge calls both, and joins their results.
      return [];
    },
  },
});
