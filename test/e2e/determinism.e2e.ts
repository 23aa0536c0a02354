// @module-tag every-commit
import { build } from 'esbuild';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../../src/lib/node/repo-root.ts';
import { hashesInNode, seedsOfEach } from '../course/hash-cache.ts';
import { readScenarios, scenariosModule } from '../course/scenarios.ts';
import { launch } from './browser.ts';

/** Every scenario, with many seeds, in Chromium and in Node: the same events, byte for byte. */
const files = readScenarios();
let browser: Browser;
let page: Page;

beforeAll(async () => {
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
  browser = await launch();
  page = await browser.newPage();
  await page.evaluate(bundle.outputFiles[0]!.text);
});

afterAll(() => browser?.close());

describe.each(files)('$path', (file) => {
  it(`runs in Chromium as in Node, with its own seed and ${seedsOfEach} others`, async () => {
    const inChromium = await page.evaluate(
      ([path, seeds]) =>
        (window as unknown as { hashesOf: (path: string, seeds: number) => string[] }).hashesOf(path, seeds),
      [file.path, seedsOfEach] as const,
    );
    expect(inChromium).toEqual(await hashesInNode(file));
  });
});
