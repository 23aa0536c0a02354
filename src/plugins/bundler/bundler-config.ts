import { resolve } from 'node:path';
import type { CurrentBundler, Plugin } from '@docusaurus/types';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { defaultSettingsFile, settingsFile } from '../../catalogue/course-settings.ts';
import { isDevServer } from './lazy-assets.ts';

/**
 * Adjusts the bundler's configuration. Two of the changes are needed because this package is `"type": "module"`, while
 * Docusaurus generates CommonJS.
 */
export default function bundlingPlugin(): Plugin {
  return {
    name: 'lockstep-bundling',
    configureWebpack: (_config, isServer) => ({
      // Docusaurus turns on Rspack's persistent cache, which aborts the process after a failed write or when it reads a
      // damaged file (Rspack issues 11949 and 14187). `true` selects the cache in memory. Docusaurus's own option,
      // `rspackPersistentCache: false`, has no effect on the dev server.
      cache: isDevServer,
      experiments: { cache: isDevServer } as object,
      // Sandpack's other runtime is not open source, and never used here.
      resolve: {
        alias: {
          '@codesandbox/nodebox': false,
          ...(settingsFile !== defaultSettingsFile && {
            [resolve(repoRoot, defaultSettingsFile)]: resolve(repoRoot, settingsFile),
          }),
        },
      },
      module: {
        // If the registry is treated as an ES module, the build fails with `require.resolveWeak is not a function`.
        rules: [{ test: /[\\/]\.docusaurus[\\/].*\.js$/, type: 'javascript/auto' }],
      },
      ...(isServer
        ? // If the server's bundle is treated as an ES module, it throws, and every page is rendered as that error.
          { plugins: [{ apply: emitCommonJsPackageJson }] }
        : {
            optimization: {
              splitChunks: {
                cacheGroups: {
                  // Docusaurus puts code that half of the pages share into a chunk that every page loads; on a small
                  // site, half is only a few pages. Chunks that are loaded late, with names that begin with
                  // "lockstep-", must stay separate.
                  common: {
                    chunks: (chunk: { name?: string | null }) => !chunk.name?.startsWith('lockstep-'),
                  },
                },
              },
            },
          }),
    }),
  };
}

type Compiler = Parameters<InstanceType<CurrentBundler['instance']['DefinePlugin']>['apply']>[0];

function emitCommonJsPackageJson(compiler: Compiler) {
  const name = 'lockstep-commonjs-mark';
  compiler.hooks.thisCompilation.tap(name, (compilation) => {
    compilation.hooks.processAssets.tap(name, () => {
      compilation.emitAsset('package.json', new compiler.webpack.sources.RawSource('{"type":"commonjs"}'));
    });
  });
}
