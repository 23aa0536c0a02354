import type { Locator, Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { readCatalogue } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { coreLessons } from '../../src/features/course/core.ts';
import { newReader, ownBrowser } from './browser.ts';
import { site, taken } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

const browser = await ownBrowser();

async function open(path: string, width = 1280, height = 720): Promise<Page> {
  const context = await newReader(browser, { viewport: { width, height }, reducedMotion: 'reduce' });
  const page = await context.newPage();
  await page.goto(site + path);
  await taken(page);
  return page;
}

const box = async (element: Locator) => (await element.boundingBox())!;
const result = (page: Page) => page.getByRole('region', { name: 'Test result' });

describe('the exercise page at 1280 × 720', () => {
  it.each(['raft/append-entries', 'raft/repair-log', 'aeron-cluster/auction-service', 'hunts/ferry'])(
    'shows the whole timeline of %s',
    async (id) => {
      const page = await open(exercisePath(id));
      await result(page).getByRole('slider', { name: 'Time' }).waitFor();
      const pixelsCutOff = async () => {
        const timeline = await box(result(page).locator('[data-low]'));
        const room = await box(result(page).getByRole('group', { name: 'Result details' }));
        return timeline.y + timeline.height - (room.y + room.height);
      };
      await expect.poll(pixelsCutOff).toBeLessThanOrEqual(0);
      for (const pane of ['[data-scrolls-apart]', '.cm-scroller'])
        await expect.poll(async () => (await box(page.locator(pane))).height).toBeGreaterThan(200);
    },
  );

  it.each([
    { name: 'Editor width', key: 'ArrowLeft', dx: -100, dy: 0, extent: 'width' },
    { name: 'Result height', key: 'ArrowUp', dx: 0, dy: -100, extent: 'height' },
  ] as const)('changes the $name by pointer and keyboard, and remembers it', async (splitter) => {
    const { name, key, dx, dy, extent } = splitter;
    const page = await open(exercisePath('state-machines/bank-account'));
    const handle = page.getByRole('separator', { name });
    const size = async () =>
      (await box(page.locator(`[id="${await handle.getAttribute('aria-controls')}"]`)))[extent];
    await page.locator('.cm-content[contenteditable="true"]').waitFor();
    // The result pane grows to fit this table.
    await result(page).getByRole('table').waitFor();
    await expect.poll(() => page.getByRole('main').getAttribute('style')).toContain('--result-needed');
    const initial = await size();

    const { x, y, width, height } = await box(handle);
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width / 2 + dx, y + height / 2 + dy, { steps: 4 });
    await page.mouse.up();
    await page.mouse.move(5, 5);
    expect(Math.abs((await size()) - initial - 100)).toBeLessThan(2);

    await handle.press(key);
    const resized = await size();
    expect(resized).toBeGreaterThan(initial + 120);
    await page.reload();
    await taken(page);
    await expect.poll(size).toBe(resized);

    await handle.press('End');
    await handle.press(key);
    await expect.poll(() => handle.getAttribute('aria-valuenow')).toBe('80');
    await handle.press('Enter');
    await expect.poll(size).toBe(initial);
  });
});

describe('the lesson page', () => {
  const exercise = readCatalogue(root)
    .flatMap(({ exercises }) => exercises)
    .find(({ id }) => id === 'raft/append-entries')!;
  const path = lessonPath(exercise.lesson!);

  it('shows an exercise’s goal, time and test count, with the specification collapsed', async () => {
    const page = await open(path);
    const card = page.getByRole('region', { name: `Exercise: ${exercise.title}`, exact: true });
    const text = await card.innerText();
    expect(text).toContain(exercise.summary);
    expect(text).toMatch(/About \d+ minutes/);
    expect(text).toContain(`${Object.keys(exercise.hints).length} tests`);
    expect((await box(card)).height).toBeLessThan(300);
    await card.getByText('Full specification').click();
    await card.getByRole('listitem').first().waitFor();
  });

  it.each([1440, 390])(
    'has its table of contents in reach at the end of the page, at %d px',
    async (width) => {
      const page = await open(path, width, 800);
      await page.getByRole('heading', { name: /^Recap/ }).scrollIntoViewIfNeeded();
      const button = page.locator('[popovertarget]', { hasText: 'On this page' });
      const { y, height } = await box(button);
      expect(y > 0 && y + height < 800).toBe(true);
      await button.click();
      const contents = page.getByRole('navigation', { name: 'On this page' });
      const link = contents.getByRole('link').first();
      const heading = page.locator((await link.getAttribute('href'))!);
      await link.click();
      await contents.waitFor({ state: 'hidden' });
      await expect.poll(async () => Math.abs((await box(heading)).y)).toBeLessThan(200);
    },
  );
});

describe('the way into the course', () => {
  it('has a home page of at most four screens', async () => {
    const page = await open('', 1440, 900);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(4 * 900);
  });

  it('keeps Next on the core module, even if its page was left before React had started', async () => {
    const page = await (await newReader(browser, {})).newPage();
    const next = page.locator('.pagination-nav__link--next');
    await page.goto(`${site}core-module/`);
    await page.getByRole('link', { name: /^Begin/ }).click();
    await page.getByText(`lesson 1 of ${coreLessons.length}`).waitFor();
    await next.click();
    await page.waitForURL(`${site}${coreLessons[1]}/`);
    await page.getByRole('button', { name: 'Follow the full course instead' }).click();
    expect(await next.evaluate((link) => link === document.activeElement)).toBe(true);
    await expect
      .poll(() => page.locator('.pagination-nav__link--prev').innerText())
      .toContain('1.2 Idempotent');
  });

  it('redirects the address of a renamed lesson, with its hash', async () => {
    const page = await (await newReader(browser, {})).newPage();
    await page.goto(`${site}raft/clients/#recap`);
    await page.waitForURL(`${site}raft/client-sessions/#recap`);
  });
});
