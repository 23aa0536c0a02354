import type { Plugin } from '@docusaurus/types';
import {
  isDevServer,
  prependMiddleware,
  sourceTransformLoaderRule,
  type Middleware,
} from '../bundler/lazy-assets.ts';

interface LazyCompiler {
  readonly webpack: { lazyCompilationMiddleware(compiler: unknown): Middleware };
}

/**
 * Matches all modules except those of the home page, which `npm run dev` opens: compiling them lazily would only add
 * round trips. Keep this a regular expression. With a function, which receives Rspack's native module objects, the dev
 * server once aborted with an invalid memory allocation.
 */
const notHomePage =
  /^(?!.*[\\/](src[\\/]pages[\\/]index\.tsx|docusaurus\.config\.mjs|docusaurus-plugin-content-pages[\\/]default[\\/]__plugin\.json)$)/;

/**
 * Makes `npm run dev` compile a page or an `import()` only when the browser requests it. A save compiles every
 * compiled page again (content-reload.ts), so it would otherwise take four times as long.
 */
export default function devServerPlugin(): Plugin {
  const name = 'lockstep-dev-server';
  if (!isDevServer) return { name };
  let compileOnRequest: Middleware;
  const lazyCompilation = {
    apply(compiler: LazyCompiler) {
      compileOnRequest = compiler.webpack.lazyCompilationMiddleware(compiler);
    },
  };
  return {
    name,
    // Current browsers don't need prefixes or polyfills, and the project has no PostCSS configuration to search for.
    configurePostCss: (options) => Object.assign(options, { plugins: [], config: false }),
    configureWebpack: (config) => ({
      lazyCompilation: {
        entries: false,
        imports: true,
        test: notHomePage,
      },
      // The dev server reads static files from the disk. Copying them too would recompile whenever one is generated.
      mergeStrategy: { plugins: 'replace' },
      plugins: [
        ...config.plugins!.filter((plugin) => plugin?.constructor.name !== 'CopyRspackPlugin'),
        lazyCompilation as never,
      ],
      // Generating source maps would slow down every start.
      devtool: 'eval',
      // Each lazy compilation would regroup the shared chunks. An open page discards the modules of a removed chunk and
      // evaluates them again, which gives it two copies of a React context or a store.
      optimization: { splitChunks: false },
      module: {
        rules: [
          // The route registry calls `require.resolveWeak` for every page, which would compile them all.
          sourceTransformLoaderRule(/[\\/]\.docusaurus[\\/]registry\.js$/, {
            transform: (source) => source.replaceAll('require.resolveWeak', ''),
          }),
          // The routes import every page, and a page that imports a theme component imports the routes through this file.
          // Unless a hot update stops here, the lazily compiled modules on that cycle invalidate each other forever.
          sourceTransformLoaderRule(/[\\/]theme-common[\\/]lib[\\/]utils[\\/]routesUtils\.js$/, {
            transform: (source) => `${source}\nimport.meta.webpackHot.accept('@generated/routes');`,
          }),
        ],
      },
      devServer: {
        compress: false,
        client: {
          progress: false,
          // A page that doesn't compile also throws its error. That second report would stay open after the correction.
          overlay: { runtimeErrors: (error?: Error) => !error?.message.includes('Module build failed') },
        },
        ...prependMiddleware((request, response, next) => {
          // After a restart, an open page reloads if its update isn't found. Docusaurus would answer with the home page.
          if (request.url?.endsWith('.hot-update.json')) request.headers.accept = 'application/json';
          return compileOnRequest(request, response, next);
        }),
      },
    }),
  };
}
