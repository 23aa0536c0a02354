import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import type { Page } from '@playwright/test';
import { runRaftCluster } from '../../../src/figures/testing.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { timeSlider } from './locators.ts';
import type { TimelinePageProps } from './timeline-page.entry.tsx';

let bundle: ReturnType<typeof bundleTimeline> | undefined;

async function bundleTimeline() {
  const { outputFiles } = await build({
    absWorkingDir: repoRoot,
    entryPoints: ['test/e2e/support/timeline-page.entry.tsx'],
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
  return { script: text('.js'), style: text('.css') + fonts.map(fontFace).join('') };
}

/** The site's fonts, so that labels have their real width. */
const fonts = [
  ['Inter', 'inter'],
  ['Source Serif 4', 'source-serif-4'],
] as const;

function fontFace([family, source]: (typeof fonts)[number]): string {
  const file = `${repoRoot}/node_modules/@fontsource-variable/${source}/files/${source}-latin-wght-normal.woff2`;
  return `@font-face{font-family:'${family}';font-weight:100 900;src:url(data:font/woff2;base64,${readFileSync(file, 'base64')})}`;
}

/** Replaces the content of `page` with a timeline. `window.show(props)` then draws another one. */
export async function showTimeline(page: Page, props: TimelinePageProps): Promise<void> {
  const { script, style } = await (bundle ??= bundleTimeline());
  await page.setContent(
    `<!doctype html><html lang="en" data-theme="light"><head><title>Timeline</title><style>${style}</style></head><body><main style="max-width:760px;margin:16px auto;padding:0 16px"><h1>Timeline</h1><div id="timeline"></div></main></body></html>`,
  );
  await page.addScriptTag({ content: script });
  await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())));
  // Playwright transfers a string much faster than an object with thousands of events.
  await page.evaluate(
    (json) => (window as unknown as { show: (props: unknown) => void }).show(JSON.parse(json)),
    JSON.stringify(props),
  );
  await timeSlider(page).waitFor();
}

/** Seven servers with slow links, and a client with many requests: over 200 messages are in flight at the same time. */
export const busyRun = (): TimelinePageProps => ({
  trace: runRaftCluster(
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
