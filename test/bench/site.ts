/**
 * `npm run maintain -- bench site`: how much a lesson loads on a phone, and how fast the search answers. Lighthouse mobile,
 * headless Chromium, against a build served with gzip on the loopback interface; medians.
 * `npm run maintain -- bench site 9` makes nine runs.
 */
import { readFileSync, statSync } from 'node:fs';
import { hydrate } from '../e2e/support/actions.ts';
import { findChromium, launchChromium } from '../e2e/support/chromium.ts';
import { searchBox, searchResults } from '../e2e/support/locators.ts';
import { readCacheManifest } from '../../src/plugins/site/offline.ts';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { basePath } from '../e2e/support/paths.ts';
import { longestWhileTheLabComes } from './lab.ts';
import { buildBareSite, lessonScripts, lessonWith, loadedBy } from './lesson-scripts.ts';
import { lighthouse, lost, slowdownTo, type Report } from './lighthouse/run.ts';
import { compare, median, typeUntil } from './measure.ts';
import { returningLearnerProfile } from './returning-learner.ts';
import { builtSite } from '../e2e/support/built-site.ts';
import { gzipSize } from './serve.ts';
import { checkRatio, checkTarget } from './targets.ts';

const RUNS = Number(process.argv[2] ?? 5);
const sites = { ours: await builtSite(), bare: buildBareSite() };
const served = await serveFolder(sites.ours, { base: basePath, gzip: true });
const bare = await serveFolder(sites.bare, { base: basePath, gzip: true });
/** This lesson has a figure, a live example and an exercise. */
const lesson = lessonWith('id="state-machines/remove-nondeterminism"');

const kilobytes = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;
const say = (name: string, value: string, bound = '', met = true) =>
  console.log(`${name.padEnd(44)} ${value.padStart(12)}  ${bound && `${bound}  ${checkTarget(met)}`}`);

const chromium = findChromium();
const slowdown = slowdownTo(await lighthouse(served.origin + lesson, chromium));
console.log(`Lighthouse mobile, median of ${RUNS}, ${lesson}, a phone ${slowdown.toFixed(1)} times slower`);
const reports: Report[] = [];
const scoreOf = ({ categories }: Report, category: string) => Math.round(categories[category]!.score * 100);
const urls = { ours: served.origin + lesson, baseline: bare.origin + basePath };
// The usual reader has stored progress, which the page has to read and show.
const profile = await returningLearnerProfile(served.origin);
const speed = await compare(RUNS, async (side) => {
  const report = await lighthouse(urls[side], chromium, slowdown, side === 'ours' ? profile : undefined);
  if (side === 'ours') reports.push(report);
  return scoreOf(report, 'performance');
});
for (const category of ['performance', 'accessibility', 'best-practices']) {
  const score = median(reports.map((report) => scoreOf(report, category)));
  if (category === 'performance')
    checkRatio('performance, returning learner', speed, { atLeast: 0.95 }, 'points');
  else say(category, `${score}`, 'at least 100', score === 100);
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
const browser = await launchChromium();
const loaded = await loadedBy(browser, sites.ours, lesson);
for (const [ending, bytes] of Object.entries(loaded)) say(ending, kilobytes(bytes));
say('together', kilobytes(Object.values(loaded).reduce((a, b) => a + b, 0)));
const scripts = await lessonScripts(browser, sites);
for (const [chapter, bytes] of Object.entries(scripts.chapters))
  say(`JavaScript of the heaviest lesson of ${chapter}`, kilobytes(bytes));
checkRatio(
  'JavaScript of the heaviest lesson',
  { ours: scripts.lesson, baseline: scripts.bare },
  { atMost: 1.65 },
  'B',
);

const gzip = (file: string) => gzipSize(`${sites.ours}/${file}`);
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

console.log('\nSearch');
say('index', kilobytes(gzip('search-index.json')));

const page = await browser.newPage({ serviceWorkers: 'block' });
await page.goto(served.origin + lesson, { waitUntil: 'networkidle' });
await hydrate(page);
async function search(word: string): Promise<number> {
  await searchBox(page).fill('');
  await searchResults(page).first().waitFor({ state: 'detached' });
  return typeUntil(page, word, '[role="option"]', /./);
}
/** The baseline: reads all of the text for each query. */
const scan = (word: string) =>
  page.evaluate(
    ([index, word]) => {
      const began = performance.now();
      if (!index.toLowerCase().split(/\W+/).includes(word))
        throw new Error(`No page has the word “${word}”.`);
      return performance.now() - began;
    },
    [readFileSync(`${sites.ours}/search-index.json`, 'utf8'), word] as const,
  );
say('first result, cold', `${(await search('replica')).toFixed(0)} ms`);
const words = [
  'determinism',
  'snapshot',
  'leader',
  'majority',
  'sequencer',
  'timeout',
  'commit',
  'retry',
  'log',
];
const results = await compare(words.length, (side, at) => (side === 'ours' ? search : scan)(words[at]!));
checkRatio('keystroke to the first result', results, { atMost: 1.5 });
await page.close();

console.log('\nThe cluster lab');
const inLesson = lessonWith('<ClusterLab');
const longest = await longestWhileTheLabComes(browser, served.origin + inLesson, RUNS);
say('longest task while it loads, at a quarter of the speed', `${longest.toFixed(0)} ms`);
await browser.close();
served.close();
bare.close();
