import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { redirects } from '../../src/features/course/renamed.ts';
import { overflow, seriousViolations, themes, turn } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { troubles } from './fingers.ts';
import { phone, site } from './learner.ts';
import { goThrough, moved, touch, visit } from './visit.ts';

const pages = filesUnder(`${root}/build`, '.html')
  .map((file) => file.replace(/index\.html$/, ''))
  .filter((page) => !redirects().some(({ from }) => from === `/${page}`));
const chapterOf = (path = '') => path.split('/')[0];
const lessons = pages.filter((page) => page.split('/').length === 3);
const chapters = new Set(lessons.map(chapterOf));

/** Pages of one kind differ only in their text, and lessons in the examples and pictures of their chapter. */
function kindOf(page: string): string {
  if (page.startsWith('exercises/')) return page.startsWith('exercises/hunts/') ? 'a hunt' : 'an exercise';
  if (lessons.includes(page)) return `a lesson of ${chapterOf(page)}`;
  return chapters.has(chapterOf(page)) ? 'a chapter' : page;
}

/**
 * The first page of each kind, wide and narrow. A visit takes long, so each one checks everything. Other lessons and
 * chapters are read as the server sends them, before any script; workbench.e2e.ts opens the other exercises.
 */
const visited = pages.filter((page, nth) => pages.findIndex((each) => kindOf(each) === kindOf(page)) === nth);
const onlyRead = pages.filter((page) => !visited.includes(page) && !/^exercises\/|^hunts\/./.test(page));

const browser = await ownBrowser();

const desk = { viewport: { width: 1440, height: 900 } };
/** It ends above the first example of every lesson, because an example in view loads at once. */
const low = { viewport: { width: 1440, height: 540 } };
/** A hundredth of the limit that Web Vitals call good. */
const hardlyAny = 0.001;
/** Requests for the parts that load late. */
const late = (asked: readonly string[]) => asked.filter((url) => /lockstep-/.test(url));

/** Checks the current page, including the parts that have loaded late. */
async function expectSound(page: Page) {
  expect.soft(await overflow(page), 'pixels that stick out sideways').toBeLessThanOrEqual(0);
  expect.soft(await seriousViolations(page), 'what axe finds').toEqual([]);
}

/** Chapters alternate: the first lesson of one is visited wide, that of the next on a phone. */
const isOnPhone = (path: string) =>
  lessons.includes(path) && [...chapters].indexOf(chapterOf(path)) % 2 === 1;

/** Each commit visits the first page, and one lesson on either screen. */
const tagsOf = (path: string) => {
  const some = ['', lessons.find((each) => !isOnPhone(each)), lessons.find(isOnPhone)];
  return some.includes(path) ? often : {};
};

describe('a page', () => {
  for (const path of visited.filter((path) => !isOnPhone(path)))
    it(
      `wide, /${path}: nothing breaks, shifts or overflows, axe finds nothing serious; a lesson loads nothing before the reader scrolls near it`,
      tagsOf(path),
      async () => {
        const isLesson = lessons.includes(path);
        const { page, problems, asked } = await visit(browser, path, 'light', isLesson ? low : desk);
        if (isLesson) expect.soft(late(asked), 'asked for too early').toEqual([]);
        expect.soft(await moved(page), 'layout shift').toEqual([]);
        await page.setViewportSize(desk.viewport);
        expect.soft(await goThrough(page), 'what never came').toEqual([]);
        // The marks of a run move along its time bar while more of it is computed.
        expect.soft(await moved(page, hardlyAny), 'layout shift as editors and pictures come').toEqual([]);
        await expectSound(page);
        expect.soft(problems).toEqual([]);
      },
    );

  for (const path of visited.filter((path) => isOnPhone(path) || !lessons.includes(path)))
    it(
      `on a phone, /${path}: the same, and targets large enough for fingers; a lesson loads nothing before the reader scrolls near it`,
      tagsOf(path),
      async () => {
        const { page, problems, asked } = await visit(browser, path, 'dark', { ...phone, isFirst: false });
        if (lessons.includes(path)) expect.soft(late(asked), 'asked for too early').toEqual([]);
        expect.soft(await moved(page), 'layout shift').toEqual([]);
        expect.soft(await goThrough(page), 'what never came').toEqual([]);
        // The marks of a run move along its time bar while more of it is computed.
        expect.soft(await moved(page, hardlyAny), 'layout shift as editors and pictures come').toEqual([]);
        expect.soft(await troubles(page), 'what a finger cannot do').toEqual([]);
        await expectSound(page);
        await touch(page, false);
        expect
          .soft(await overflow(page), 'pixels that stick out of a window as narrow')
          .toBeLessThanOrEqual(0);
        expect.soft(problems).toEqual([]);
      },
    );
});

/** Only their text differs, so one page shows it for all lessons of a chapter: a visit takes longer than the checks. */
const read = [...new Set(onlyRead.map(chapterOf))];

it.each(read)(
  'the other pages of %s, as the server sends them: axe finds nothing serious, and nothing sticks out or is too small for a finger',
  async (chapter) => {
    const theme = themes[read.indexOf(chapter) % 2]!;
    const context = await newReader(browser, { ...desk, colorScheme: theme, reducedMotion: 'reduce' });
    const page = await context.newPage();
    await page.route(/\.js$/, (route) => route.abort());
    await page.goto(site + onlyRead.find((path) => chapterOf(path) === chapter), { waitUntil: 'load' });
    await turn(page, theme);
    async function* lessons() {
      for (const path of onlyRead.filter((path) => chapterOf(path) === chapter)) {
        await page.evaluate(async (url) => {
          const lesson = new DOMParser().parseFromString(await (await fetch(url)).text(), 'text/html');
          document.querySelector('main')!.replaceWith(lesson.querySelector('main')!);
        }, site + path);
        yield path;
      }
    }
    for await (const path of lessons()) {
      expect.soft(await overflow(page), `pixels that stick out of ${path}`).toBeLessThanOrEqual(0);
      expect.soft(await seriousViolations(page, 'main'), `what axe finds in ${path}`).toEqual([]);
    }
    await page.setViewportSize(phone.viewport);
    for await (const path of lessons())
      expect.soft(await overflow(page), `pixels that stick out of ${path}, as narrow`).toBeLessThanOrEqual(0);
    await touch(page, true);
    for await (const path of lessons())
      expect.soft(await troubles(page), `what a finger cannot do in ${path}`).toEqual([]);
    await touch(page, false);
  },
);

it(
  'every lesson is readable without JavaScript, with highlighted code and drawn figures',
  often,
  async () => {
    const taught = lessons.filter((page) => chapterOf(page) !== 'hunts');
    const page = await browser.newPage();
    await page.goto(`${site}404.html`);
    const found = await page.evaluate(
      async (urls) => {
        const read = async (url: string) => {
          const lesson = new DOMParser().parseFromString(await (await fetch(url)).text(), 'text/html');
          const examples = [...lesson.querySelectorAll('[aria-label^="Live example: "]')];
          return {
            isWhole: lesson.querySelector('main')!.textContent.includes('In your own system'),
            plain: examples.filter((example) => example.querySelectorAll('.token').length < 10).length,
            pictures: lesson.querySelectorAll(
              'main :is([role="img"], img, [class^="scene"], [class^="demo"])',
            ).length,
          };
        };
        return Promise.all(urls.map(read));
      },
      taught.map((path) => site + path),
    );
    for (const [nth, { isWhole, plain }] of found.entries()) {
      expect.soft(isWhole, `${taught[nth]} has its text`).toBe(true);
      expect.soft(plain, `examples without highlighted words in ${taught[nth]}`).toBe(0);
    }
    const drawn = found.filter(({ pictures }) => pictures > 0).length;
    expect(drawn, 'lessons with pictures').toBeGreaterThan(taught.length * 0.9);
  },
);
