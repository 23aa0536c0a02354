import { build } from 'esbuild';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { hashesInNode, seedsPerScenario } from '../course/hash-cache.ts';
import { readScenario, scenarioPaths, scenariosModule } from '../course/scenarios.ts';
import { expect, smoke, test } from './support/fixtures.ts';

test('every scenario produces the same events in Chromium as in Node', smoke, async ({ page }) => {
  const files = scenarioPaths().map(readScenario);
  const bundle = await build({
    stdin: {
      contents: `
        ${scenariosModule(files)}
        import { hashRuns } from './test/course/hash-runs.ts';
        import { systemFromModule } from './test/course/system-from-module.ts';
        window.hashesOf = (path, seeds) => {
          const { module, text } = scenarios.find((each) => each.path === path);
          return hashRuns(systemFromModule(module, text), text, seeds);
        };`,
      resolveDir: repoRoot,
      loader: 'ts',
    },
    bundle: true,
    write: false,
    format: 'iife',
    minify: true,
  });
  await page.evaluate(bundle.outputFiles[0]!.text);
  for (const file of files) {
    const hashes = await page.evaluate(
      ([path, seeds]) =>
        (window as unknown as { hashesOf: (path: string, seeds: number) => string[] }).hashesOf(path, seeds),
      [file.path, seedsPerScenario] as const,
    );
    expect.soft(hashes, file.path).toEqual(await hashesInNode(file));
  }
});
