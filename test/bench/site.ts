/**
 * `npm run maintain -- bench site`: how much a lesson loads on a phone, and how fast the search answers. Lighthouse mobile,
 * headless Chromium, against a build served with gzip on the loopback interface; medians.
 * `npm run maintain -- bench site 9` makes nine runs.
 */
import { readFileSync, statSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { hydrate } from '../e2e/support/actions.ts';
import { findChromium, launchChromium } from '../e2e/support/chromium.ts';
import { searchBox, searchResults } from '../e2e/support/locators.ts';
import { readCacheManifest } from '../../src/plugins/site/offline.ts';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { checkTarget } from './exit-code.ts';
import { median } from './frames.ts';
import { labFrames, longestWhileTheLabComes } from './lab.ts';
import { buildSites, lessonScripts, lessonWith, loadedBy } from './lesson-scripts.ts';
import { lighthouse, lost, slowdownTo, type Report } from './lighthouse/run.ts';

const RUNS = Number(process.argv[2] ?? 5);
const sites = buildSites();
const served = await serveFolder(sites.ours, { gzip: true });
/** This lesson has a figure, a live example and an exercise. */
const lesson = lessonWith('id="state-machines/remove-nondeterminism"');

const kilobytes = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;
const say = (name: string, value: string, bound = '', met = true) =>
  console.log(`${name.padEnd(44)} ${value.padStart(12)}  ${bound && `${bound}  ${checkTarget(met)}`}`);

const chromium = findChromium();
const once = () => lighthouse(served.origin + lesson, chromium);
const slowdown = median([await once(), await once(), await once()].map(slowdownTo));
console.log(`Lighthouse mobile, median of ${RUNS}, ${lesson}, a phone ${slowdown.toFixed(1)} times slower`);
const reports: Report[] = [];
for (let run = 0; run < RUNS; run++)
  reports.push(await lighthouse(served.origin + lesson, chromium, slowdown));
for (const [category, bound] of [
  ['performance', 97],
  ['accessibility', 100],
  ['best-practices', 100],
] as const) {
  const score = median(reports.map(({ categories }) => Math.round(categories[category]!.score * 100)));
  say(category, `${score}`, `at least ${bound}`, score >= bound);
  const missed = new Map(
    reports.flatMap((report) => lost(report, category)).map((audit) => [audit.id, audit]),
  );
  for (const { id, title, displayValue = '' } of missed.values()) {
    console.log(`    ${id}: ${title} ${displayValue}`);
  }
}
const metric = (id: string) => median(reports.map(({ audits }) => audits[id]!.numericValue!));
const shift = Math.max(...reports.map(({ audits }) => audits['cumulative-layout-shift']!.numericValue!));
say('layout shift, the worst of all runs', shift.toFixed(4), 'at most 0', shift === 0);
for (const id of [
  'first-contentful-paint',
  'largest-contentful-paint',
  'speed-index',
  'total-blocking-time',
]) {
  say(id.replaceAll('-', ' '), `${metric(id).toFixed(0)} ms`);
}

console.log('\nCompressed size of that page before the first interaction');
const loaded = await loadedBy(sites.ours, lesson);
for (const [ending, bytes] of Object.entries(loaded)) say(ending, kilobytes(bytes));
say('together', kilobytes(Object.values(loaded).reduce((a, b) => a + b, 0)));
const scripts = await lessonScripts(sites);
const ratio = scripts.lesson / scripts.bare;
for (const [chapter, bytes] of Object.entries(scripts.chapters))
  say(`JavaScript of the heaviest lesson of ${chapter}`, kilobytes(bytes));
say('JavaScript of a bare Docusaurus page', kilobytes(scripts.bare));
say('ratio of the two', ratio.toFixed(3), 'at most 1.2', ratio <= 1.2);

const gzip = (file: string) => gzipSync(readFileSync(`${sites.ours}/${file}`), { level: 9 }).length;
const { precached: ahead, cachedOnUse: late } = readCacheManifest(sites.ours);
const files = ahead.map(({ url }) => (url.endsWith('/') ? `${url}index.html` : url));
say(
  `cached for reading offline, ${files.length} files`,
  kilobytes(files.reduce((sum, file) => sum + gzip(file), 0)),
);
if (late.length > 0) {
  const bytes = late.reduce((sum, file) => sum + statSync(`${sites.ours}/${file}`).size, 0);
  say(`cached after the first use, ${late.length} files, uncompressed`, kilobytes(bytes));
}

console.log(`\nSearch, median of ${RUNS}`);
say('index', kilobytes(gzip('search-index.json')));

/** From the last keystroke to the frame that shows a result, in milliseconds, measured in the page. */
async function firstResult(isWarm: boolean): Promise<number> {
  const browser = await launchChromium();
  try {
    const page: Page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(served.origin + lesson);
    await hydrate(page);
    await page.waitForLoadState('networkidle');
    const box = searchBox(page);
    await page.evaluate(() => {
      document.addEventListener('input', () => Object.assign(window, { typed: performance.now() }), {
        capture: true,
      });
    });
    const ask = async (words: string) => {
      await box.fill(words);
      const shown = await page.waitForFunction(
        () => document.querySelector('[role="option"]') && performance.now() - (window as never)['typed'],
        undefined,
        { polling: 'raf' },
      );
      return (await shown.jsonValue()) as number;
    };
    if (isWarm) {
      await ask('snapshot');
      await box.fill('');
      await searchResults(page).first().waitFor({ state: 'detached' });
    }
    return await ask('determinism');
  } finally {
    await browser.close();
  }
}

const times = async (isWarm: boolean) => {
  const all: number[] = [];
  for (let run = 0; run < RUNS; run++) all.push(await firstResult(isWarm));
  return median(all);
};
const warm = await times(true);
say('first result after typing', `${warm.toFixed(0)} ms`, 'at most 100 ms', warm <= 100);
say('the same, in a search box that was never used before', `${(await times(false)).toFixed(0)} ms`);

console.log('\nThe cluster lab');
const browser = await launchChromium();
const inLesson = lessonWith('<ClusterLab');
const longest = await longestWhileTheLabComes(browser, served.origin + inLesson, RUNS);
say('longest task while it loads, at a quarter of the speed', `${longest.toFixed(0)} ms`);
for (const width of [1_280, 390])
  console.log(`${width} px, ${await labFrames(browser, served.origin, width)}`);
await browser.close();
served.close();
