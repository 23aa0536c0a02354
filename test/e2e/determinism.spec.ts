import { build } from 'esbuild';
import { root } from '../../src/lib/node/repo-root.ts';
import { hashesInNode, seedsOfEach } from '../course/hash-cache.ts';
import { readScenarios, scenariosModule } from '../course/scenarios.ts';
import { expect, smoke, test } from './support/fixtures.ts';

test('every scenario produces the same events in Chromium as in Node', smoke, async ({ page }) => {
  const files = readScenarios();
  const bundle = await build({
    stdin: {
      contents: `
        ${scenariosModule(files)}
        import { hashRuns } from './test/course/hash-runs.ts';
        import { systemIn } from './test/course/system-in.ts';
        window.hashesOf = (path, seeds) => {
          const { module, text } = scenarios.find((each) => each.path === path);
          return hashRuns(systemIn(module, text), text, seeds);
        };`,
      resolveDir: root,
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
      [file.path, seedsOfEach] as const,
    );
    expect.soft(hashes, file.path).toEqual(await hashesInNode(file));
  }
});
