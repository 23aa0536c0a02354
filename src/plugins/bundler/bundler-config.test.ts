import { createRequire } from 'node:module';
import { afterEach, expect, it, vi } from 'vitest';
import { repoRoot } from '../../lib/node/repo-root.ts';

const require = createRequire(import.meta.url);
const { argv } = process;

afterEach(() => {
  process.argv = argv;
  vi.resetModules();
});

it.each([
  ['start', true],
  ['build', false],
])('docusaurus %s doesn’t use Rspack’s persistent cache', async (command, cachesInMemory) => {
  // The plugins read the command when they load.
  process.argv = ['node', 'docusaurus', command];
  vi.resetModules();
  const { default: bundlingPlugin } = await import('./bundler-config.ts');
  const { createBaseConfig } = require('@docusaurus/core/lib/webpack/base.js');
  const {
    applyConfigureWebpack,
    createConfigureWebpackUtils,
  } = require('@docusaurus/core/lib/webpack/configure.js');
  const siteConfig = {
    staticDirectories: [],
    future: { faster: { rspackBundler: true, rspackPersistentCache: true, swcJsLoader: true } },
  };
  const configureWebpackUtils = await createConfigureWebpackUtils({ siteConfig });
  const base = await createBaseConfig({
    props: {
      siteConfig,
      siteDir: repoRoot,
      generatedFilesDir: `${repoRoot}/.docusaurus`,
      currentBundler: configureWebpackUtils.currentBundler,
      i18n: {},
      siteMetadata: {},
      routesPaths: [],
      plugins: [],
    },
    faster: siteConfig.future.faster,
    configureWebpackUtils,
  });
  expect(base.experiments.cache.type, 'Docusaurus’s default').toBe('persistent');

  const { cache, experiments } = applyConfigureWebpack({
    configureWebpack: bundlingPlugin().configureWebpack,
    config: base,
    configureWebpackUtils,
  });
  expect([cache, experiments.cache]).toEqual([cachesInMemory, cachesInMemory]);
});
