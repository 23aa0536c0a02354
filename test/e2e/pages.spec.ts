/** Checks that apply to every page: errors, layout shift, overflow, accessibility and lazy loading. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { coreExercises } from '../../src/features/course/core-module.ts';
import { movedPageRedirects } from '../../src/features/course/renamed-lessons.ts';
import { isRenamed, ownPages } from '../course/house-style.ts';
import { axeViolations, horizontalOverflow, setTheme, touchProblems } from './support/accessibility.ts';
import { downloadFrom, open, recordRequests, solve, waitForIdle } from './support/actions.ts';
import { expect, phone, smoke, test } from './support/fixtures.ts';
import { layoutShifts, recordLayoutShifts } from './support/layout-shift.ts';
import { button } from './support/locators.ts';
import { buildFolder, exercisePath, filesIn, lessonPath } from './support/paths.ts';
import { lessonFiles, pageFields, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const files = filesIn(buildFolder);
const redirected = new Set(movedPageRedirects().map(({ from }) => from));
// A company's pages can have what these checks reject, such as a diagram that moves the text when it's rendered.
const companyPages = lessonFiles(repoRoot)
  .filter((file) => !pageFields(file, repoRoot).houseStyle)
  .map(lessonPath);
const pages = files
  .filter((file) => file.endsWith('.html'))
  .map((file) => file.replace(/index\.html$/, ''))
  .filter(
    (path) => !redirected.has(`/${path}`) && !companyPages.includes(path) && !/^(category|tags)\//.test(path),
  );
const chapterOf = (path: string) => path.split('/')[0]!;
const lessons = pages.filter((path) => path.split('/').length === 3 && chapterOf(path) !== 'core-module');
const chapters = [...new Set(lessons.map(chapterOf))];

/** Pages of one kind differ only in their text. Each chapter has its own kinds of examples and figures. */
function kindOf(path: string): string {
  if (path.startsWith('exercises/')) return path.startsWith('exercises/hunts/') ? 'hunt' : 'exercise';
  if (lessons.includes(path)) return `lesson of ${chapterOf(path)}`;
  return chapters.includes(chapterOf(path)) ? 'chapter' : path;
}

/** The first page of each kind runs with its scripts. Of the others, only the server-rendered HTML is checked. */
const samples = pages.filter((path) => pages.find((other) => kindOf(other) === kindOf(path)) === path);
const staticPages = pages.filter((path) => !samples.includes(path) && !/^exercises\/|^hunts\/./.test(path));

/** Sample lessons alternate between the desktop and the phone. The other samples are tested on both. */
const isPhoneLesson = (path: string) => lessons.includes(path) && chapters.indexOf(chapterOf(path)) % 2 === 1;
const smokePages = ['', lessons.find((path) => !isPhoneLesson(path)), lessons.find(isPhoneLesson)];

const desktop = { width: 1440, height: 900 };

test.describe('on a desktop', () => {
  // The window ends above a lesson's first example, which would otherwise load immediately.
  for (const path of samples.filter((path) => !isPhoneLesson(path)))
    test(`/${path} is stable and accessible`, smokePages.includes(path) ? smoke : {}, async ({ page }) => {
      await page.setViewportSize(lessons.includes(path) ? { ...desktop, height: 540 } : desktop);
      await checkPage(page, path, desktop);
    });
});

test.describe('on a phone, in the dark theme', () => {
  test.use({ ...phone, colorScheme: 'dark' });
  for (const path of samples.filter((path) => isPhoneLesson(path) || !lessons.includes(path)))
    test(`/${path} is stable and accessible`, smokePages.includes(path) ? smoke : {}, async ({ page }) => {
      await checkPage(page, path, phone.viewport);
      expect.soft(await touchProblems(page)).toEqual([]);
      await emulateTouch(page, false);
      expect.soft(await horizontalOverflow(page), 'overflow with a mouse').toBe(0);
    });
});

async function checkPage(page: Page, path: string, viewport: typeof desktop): Promise<void> {
  await recordLayoutShifts(page);
  const requests = recordRequests(page, /^http/);
  await page.goto(`./${path}`);
  await page.evaluate(() => document.fonts.ready);
  await waitForIdle(page);
  if (lessons.includes(path)) expect.soft(await prematureChunks(page), 'loaded before any input').toEqual([]);
  expect.soft(await layoutShifts(page), 'layout shift on load').toEqual([]);

  await page.setViewportSize(viewport);
  expect.soft(await scrollThrough(page), 'never loaded').toEqual([]);
  // A hundredth of what Web Vitals calls good: the marks on a time slider move while more of the run is computed.
  expect.soft(await layoutShifts(page, 0.001), 'layout shift while scrolling').toEqual([]);
  expect.soft(await horizontalOverflow(page), 'overflow').toBe(0);
  expect.soft(await axeViolations(page)).toEqual([]);
  const { origin } = new URL(page.url());
  expect
    .soft(
      requests.filter((url) => new URL(url).origin !== origin),
      'third-party requests',
    )
    .toEqual([]);
}

/** The lazy chunks that have been requested. The service worker's registration doesn't wait for input. */
const prematureChunks = (page: Page) =>
  page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .map(({ name }) => name)
      .filter((name) => /lockstep-(?!offline)/.test(name)),
  );

/** Scrolls to the end, and waits for each lazy editor and figure on the way. Returns those that never loaded. */
const scrollThrough = (page: Page): Promise<string[]> =>
  page.evaluate(async (timeout) => {
    const nextFrame = () =>
      new Promise<void>((resolve, reject) => {
        const timer = setTimeout(() => reject(new Error('The browser has stopped painting.')), timeout);
        requestAnimationFrame(() => (clearTimeout(timer), resolve()));
      });
    const pending = () => [
      ...[...document.querySelectorAll('[data-will]')]
        .filter(
          (region) =>
            !region.querySelector('.cm-content') || /Running…|Drawing the run…/.test(region.textContent),
        )
        .map((region) => [region, region.getAttribute('aria-label') ?? 'The editor'] as const),
      ...[...document.querySelectorAll('[data-run-figure], [data-lab]')]
        .filter(
          (figure) => !figure.querySelector('input[type="range"], [role="slider"], [data-ready], textarea'),
        )
        .map((figure) => [figure, `Figure: ${figure.textContent.slice(0, 60)}`] as const),
      ...[...document.querySelectorAll('main > [role="status"]')]
        .filter(({ textContent }) => textContent.endsWith(' is running…'))
        .map((status) => [status, status.textContent] as const),
    ];
    const isInView = (element: Element) => {
      const { top, bottom } = element.getBoundingClientRect();
      return bottom > 0 && top < innerHeight;
    };

    // The first step is one pixel, which activates a lesson.
    for (let top = 1; top < document.body.scrollHeight; top += innerHeight * 0.8) {
      scrollTo({ top, behavior: 'instant' });
      await nextFrame();
      await nextFrame();
      const deadline = performance.now() + timeout;
      while (performance.now() < deadline && pending().some(([element]) => isInView(element))) {
        await new Promise((resolve) => setTimeout(resolve, 50));
        await nextFrame();
      }
      // New content that is painted in the same frame as a scroll would count as a layout shift.
      await nextFrame();
    }
    return pending().map(([, name]) => name);
  }, test.info().project.use.actionTimeout!);

async function emulateTouch(page: Page, enabled: boolean): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setTouchEmulationEnabled', { enabled });
  await page.waitForFunction((enabled) => matchMedia('(pointer: coarse)').matches === enabled, enabled);
}

for (const [index, chapter] of [...new Set(staticPages.map(chapterOf))].entries())
  test(`the server-rendered pages of ${chapter} are accessible and fit a phone`, async ({ page }) => {
    const paths = staticPages.filter((path) => chapterOf(path) === chapter);
    await page.route(/\.js$/, (route) => route.abort());
    await page.goto(paths[0]!);
    await setTheme(page, index % 2 === 0 ? 'light' : 'dark');
    // Replacing <main> is much faster than navigating.
    const show = (path: string) =>
      page.evaluate(
        (html) =>
          document
            .querySelector('main')!
            .replaceWith(new DOMParser().parseFromString(html, 'text/html').querySelector('main')!),
        readFileSync(`${buildFolder}/${path}index.html`, 'utf8'),
      );
    for (const path of paths) {
      await page.setViewportSize(desktop);
      await show(path);
      expect.soft(await horizontalOverflow(page), `overflow of ${path}`).toBe(0);
      expect.soft(await axeViolations(page, 'main'), path).toEqual([]);
      await page.setViewportSize(phone.viewport);
      expect.soft(await horizontalOverflow(page), `overflow of ${path} in a narrow window`).toBe(0);
    }
    await emulateTouch(page, true);
    for (const path of paths) {
      await show(path);
      expect.soft(await touchProblems(page), path).toEqual([]);
    }
  });

test('every lesson’s HTML has its text, highlighted code and figures', smoke, async ({ page }) => {
  test.skip(isRenamed, 'These are rules of our house style.');
  const paths = ownPages
    .map(lessonPath)
    .filter((path) => lessons.includes(path) && chapterOf(path) !== 'hunts');
  let withFigures = 0;
  for (const path of paths) {
    const { text, unhighlighted, figures } = await page.evaluate(
      (html) => {
        const main = new DOMParser().parseFromString(html, 'text/html').querySelector('main')!;
        const examples = [...main.querySelectorAll('[aria-label^="Live example: "]')];
        return {
          text: main.textContent,
          unhighlighted: examples.filter((example) => example.querySelectorAll('.token').length < 10).length,
          figures: main.querySelectorAll('[role="img"], img, [class^="scene"], [class^="demo"]').length,
        };
      },
      readFileSync(`${buildFolder}/${path}index.html`, 'utf8'),
    );
    expect.soft(text, path).toContain('In your own system');
    expect.soft(unhighlighted, `examples without highlighting in ${path}`).toBe(0);
    if (figures > 0) withFigures++;
  }
  expect(withFigures).toBeGreaterThan(paths.length * 0.9);
});

test('a hosted site has no token, and makes no request to sync', smoke, async ({ page }) => {
  const withToken = files.filter(
    (file) =>
      file.endsWith('.html') &&
      /meta name="?lockstep-disk/.test(readFileSync(`${buildFolder}/${file}`, 'utf8')),
  );
  expect(withToken).toEqual([]);
  const requests = recordRequests(page, /__lockstep|lockstep-(disk|pull)/);
  await open(page, 'core-module/');
  await page.goto(exercisePath(coreExercises[0]!));
  await solve(page, readReferenceSolution(coreExercises[0]!, repoRoot));
  await open(page, 'progress/');
  await downloadFrom(page, () => button(page, 'Export progress').click());
  expect(requests).toEqual([]);
});
