import type { Page } from 'playwright-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { readCatalogue, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { seriousViolations } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { troubles } from './fingers.ts';
import { editorOf, phone, press, site, taken, workbench } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

/** A phone: 390 pixels, and fingers. pages.e2e.ts checks the layout of each page. */
const browser = await ownBrowser();
let page: Page;
beforeEach(async () => {
  page = await (await newReader(browser, { ...phone, reducedMotion: 'reduce' })).newPage();
});

const open = async (path: string) => {
  await page.goto(site + path);
  await taken(page);
};

const exercise = readCatalogue(root).flatMap((chapter) => chapter.exercises)[1]!;
const openExercise = async () => {
  await open(exercisePath(exercise.id));
  const region = workbench(page);
  return { region, editor: await editorOf(region) };
};

describe('on a phone', () => {
  it('an exercise is solved by touch, with the verdict in view', async () => {
    const { region, editor } = await openExercise();
    const tests = Object.keys(exercise.hints).length;
    await editor.tap();
    await page.keyboard.press('ControlOrMeta+a'); // “Select all” of the phone's own menu
    await page.keyboard.insertText(readSolution(exercise.id, root));
    const check = region.getByRole('button', { name: 'Check' });
    await check.tap();
    await expect
      .poll(() => region.getByRole('status').innerText())
      .toMatch(new RegExp(`all ${tests} tests pass`, 'i'));
    const edge = await region.getByRole('status').evaluate((element) => element.getBoundingClientRect());
    expect(edge.top).toBeGreaterThan(0);
    expect(edge.bottom).toBeLessThan(844);
    expect(await troubles(page)).toEqual([]);
  });

  it('hint, solution and history open within reach', async () => {
    const { region, editor } = await openExercise();
    await editor.tap();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.insertText('// mine\n');
    await region.getByRole('button', { name: 'Check' }).tap();
    await region.getByRole('status').getByText('still to do').waitFor();
    await region.getByRole('button', { name: 'Hint' }).tap();
    await region.getByText('Hint.').waitFor();
    await press(region, 'Solution');
    expect(await troubles(page)).toEqual([]);
    await region.getByRole('button', { name: 'Show the solution' }).tap();
    await region.getByRole('region', { name: 'Solution' }).waitFor();
    await press(region, 'History');
    await region.getByRole('region', { name: 'History' }).waitFor();
    expect(await troubles(page)).toEqual([]);
    expect(await seriousViolations(page)).toEqual([]);
  });

  it('the search box fills the bar, and its results fill the page', async () => {
    await open('');
    await page.getByRole('combobox', { name: 'Search' }).tap();
    await page.keyboard.insertText(exercise.title);
    const first = page.getByRole('option').first();
    await first.waitFor();
    const box = (await page.getByRole('combobox', { name: 'Search' }).boundingBox())!;
    expect(box.width).toBeGreaterThan(340);
    expect(await troubles(page)).toEqual([]);
    expect(await seriousViolations(page)).toEqual([]);
    await first.tap();
    await expect.poll(() => new URL(page.url()).pathname).not.toBe(new URL(site).pathname);
  });

  it('the list of lessons opens from the bar', async () => {
    await open(lessonPath(exercise.lesson!));
    await page.getByRole('button', { name: /navigation bar/ }).tap();
    await page.locator('.navbar-sidebar .menu__link').first().waitFor();
    await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
    expect(await troubles(page)).toEqual([]);
    expect(await seriousViolations(page)).toEqual([]);
  });

  describe('in a lesson whose scripts wait for the first touch', () => {
    beforeEach(async () => {
      page = await (await newReader(browser, { ...phone, reducedMotion: 'reduce' }, true)).newPage();
      await page.goto(site + lessonPath(exercise.lesson!));
      expect(await page.evaluate(() => 'docusaurus' in window)).toBe(false);
    });

    it('a tap opens the list of lessons', async () => {
      await page.getByRole('button', { name: /navigation bar/ }).tap();
      await page.locator('.navbar-sidebar .menu__link').first().waitFor();
    });

    it('a slash goes to the search box', async () => {
      await page.keyboard.press('/');
      await expect.poll(() => page.locator('[role="combobox"]:focus').count()).toBe(1);
    });

    it('a handle stays in the hand that took it while the page woke up', often, async () => {
      await page.goto(`${site}payments/the-file-from-the-bank/`);
      const handle = page.locator('[data-width="narrow"] [role="slider"]');
      // Scrolling would start the scripts, so make the window tall enough to reach the figure.
      await page.setViewportSize({
        ...page.viewportSize()!,
        height: Math.ceil((await handle.boundingBox())!.y) + 300,
      });
      const drawn = (await handle.boundingBox())!;
      const finger = await page.context().newCDPSession(page);
      const move = (type: 'touchStart' | 'touchMove', by: number) =>
        finger.send('Input.dispatchTouchEvent', {
          type,
          touchPoints: [{ x: drawn.x + drawn.width / 2, y: drawn.y + drawn.height / 2 + by }],
        });
      await move('touchStart', 0);
      await move('touchMove', -20);
      const live = page.locator('[data-scene]:not(:has([data-still])) [role="slider"]');
      await live.waitFor();
      const moved = async () => Math.round((await live.boundingBox())!.y - drawn.y);
      expect(Math.abs((await moved()) + 20)).toBeLessThan(4);
      await move('touchMove', -40);
      await expect.poll(async () => Math.abs((await moved()) + 40)).toBeLessThan(4);
    });

    it('a button of a drawing does what it says, once the page is awake', async () => {
      await page.goto(`${site}raft/what-consensus-is/`);
      await page
        .locator('[data-still] [data-width="narrow"]')
        .getByRole('button', { name: 'Wait for A' })
        .tap();
      const pressed = page.locator('[data-scene] button[aria-pressed="true"]');
      await expect.poll(() => pressed.allInnerTexts()).toContain('Wait for A');
    });
  });
});
