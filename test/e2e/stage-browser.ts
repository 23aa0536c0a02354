import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import type { Browser, Page } from 'playwright-core';
import { run } from '../../src/figures/testing.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import type { StagePage } from './stage-page.tsx';

export interface Looks {
  readonly width?: number;
  readonly motion?: 'reduce' | 'no-preference';
}

/** The stage by itself, bundled for a browser. */
export async function bundleStage() {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: ['test/e2e/stage-page.tsx'],
    bundle: true,
    write: false,
    outdir: 'out',
    format: 'iife',
    jsx: 'automatic',
    minifyWhitespace: true,
    minifySyntax: true,
    loader: { '.module.css': 'local-css' },
    define: { 'process.env.NODE_ENV': '"production"' },
  });
  const text = (ending: string) => outputFiles.find(({ path }) => path.endsWith(ending))!.text;
  return { script: text('.js'), style: text('.css') + fonts.map(faceOf).join('') };
}

/** The fonts of the site, so that words are as wide as there. */
const fonts = [
  ['Inter', 'inter'],
  ['Source Serif 4', 'source-serif-4'],
] as const;

function faceOf([family, source]: (typeof fonts)[number]): string {
  const file = `${root}/node_modules/@fontsource-variable/${source}/files/${source}-latin-wght-normal.woff2`;
  return `@font-face{font-family:'${family}';font-weight:100 900;src:url(data:font/woff2;base64,${readFileSync(file, 'base64')})}`;
}

export async function openStage(
  browser: Browser,
  { script, style }: Awaited<ReturnType<typeof bundleStage>>,
  shown: StagePage,
  { width = 800, motion = 'reduce' }: Looks = {},
): Promise<{ page: Page; problems: string[] }> {
  const context = await browser.newContext({ viewport: { width, height: 1000 }, reducedMotion: motion });
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => problems.push(message));
  await page.setContent(
    `<!doctype html><html lang="en" data-theme="light"><head><title>Stage</title><style>${style}</style></head><body><main style="max-width:760px;margin:16px auto;padding:0 16px"><h1>Stage</h1><div id="stage"></div></main></body></html>`,
  );
  await page.addScriptTag({ content: script });
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
  await page.evaluate(
    (shown) => (window as unknown as { show: (page: StagePage) => void }).show(shown),
    shown,
  );
  await page.getByRole('slider').waitFor();
  return { page, problems };
}

/** Seven servers with slow links, and a client with many requests: over two hundred messages on their way at once. */
export const crowd = (): StagePage => ({
  trace: run(
    7,
    [
      'latency 350ms to 450ms',
      'at 50ms fire election of n1',
      ...Array.from({ length: 40 }, (_, at) => `at ${1_000 + at * 120}ms client c sends add x 1 to n1`),
      'until 6s',
    ].join('\n'),
    { electionTimeout: [3_000, 4_000] },
  ),
  at: 2_500,
});
