/**
 * `npm run maintain -- bench types`: compares type checking in a live example with a plain editor, in headless Chromium.
 * Run `npm run build` first, with the same LOCKSTEP_BASE_URL.
 */
import type { Page } from '@playwright/test';
import { launchChromium } from '../e2e/support/chromium.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { loadEditor } from '../e2e/support/actions.ts';
import { codeEditor, liveExample, typeErrorSelector } from '../e2e/support/locators.ts';
import { basePath, lessonPath } from '../e2e/support/paths.ts';
import { compare, typeUntil } from './measure.ts';
import { buildPlainEditor } from './plain-editor.ts';
import { builtSite, serveCounted } from './serve.ts';
import { checkRatio } from './targets.ts';

const RUNS = Number(process.argv[2] ?? 5);
const EDITS = 15;

const { lesson, files } = readExamples()[0]!;
const site = await serveCounted(builtSite(), basePath);
const plain = await serveCounted(await buildPlainEditor(Object.values(files)[0]!));
const urls = { ours: site.origin + basePath + lessonPath(lesson), baseline: plain.origin };
const browser = await launchChromium();
const pages: { ours?: Page; baseline?: Page } = {};

const typeError = (page: Page, name: string) =>
  typeUntil(page, `const ${name}: number = 'one';\n`, typeErrorSelector, new RegExp(`^${name}$`));

const cold = await compare(RUNS, async (side) => {
  await pages[side]?.close();
  // Each page has its own context, with nothing cached or compiled.
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  pages[side] = page;
  await page.goto(urls[side], { waitUntil: 'networkidle' });
  const editor = side === 'ours' ? await loadEditor(liveExample(page)) : codeEditor(page);
  await page.waitForTimeout(1_500);
  if (side === 'ours') site.takeRequests();
  await editor.press('ControlOrMeta+Home');
  return typeError(page, 'cold');
});
checkRatio('first keystroke to type error, cold', cold, { atMost: 1.2 });
const bytes = site.takeRequests().reduce((sum, { gzip }) => sum + gzip, 0);
console.log(`loaded for that keystroke: ${bytes} bytes after gzip`);

const warm = await compare(EDITS, (side, edit) => typeError(pages[side]!, `edit${edit}`));
checkRatio('keystroke to type error', warm, { atMost: 1.6 });

await browser.close();
site.close();
plain.close();
