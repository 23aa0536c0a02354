import type { Page } from '@playwright/test';
import { horizontalOverflow } from './support/accessibility.ts';
import { open } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';
import { exercisePath } from './support/paths.ts';

/** Changes the same setting as the browser's preferences do. */
async function setDefaultFontSize(page: Page, standard: number) {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setFontSizes', { fontSizes: { standard } });
}

for (const size of [16, 24])
  test(`a lesson follows a default font size of ${size} px, in the Lesson tab too`, async ({ page }) => {
    const scaled = (px: number) => `${(px * size) / 16}px`;
    const [text, code] = ['.markdown > p:not([data-about])', '.theme-code-block pre'];
    await setDefaultFontSize(page, size);
    await open(page, 'raft/leader-election/');
    await expect(page.locator(text).first()).toHaveCSS('font-size', scaled(18));
    await expect(page.locator(code).first()).toHaveCSS('font-size', scaled(13.5));

    await open(page, exercisePath('raft/request-vote'));
    await button(page, 'Lesson').click();
    const lesson = page.frameLocator('iframe[src*="leader-election"]');
    await expect(lesson.locator(text).first()).toHaveCSS('font-size', scaled(16));
    await expect(lesson.locator(code).first()).toHaveCSS('font-size', scaled(13.5));
  });

test('at 24 px, the pages fit the window, and the controls are intact', async ({ page }) => {
  await setDefaultFontSize(page, 24);
  await open(page, 'raft/leader-election/');
  const arrow = page.locator('.menu__caret').first();
  expect(await arrow.evaluate((each) => getComputedStyle(each, '::before').backgroundRepeat)).toBe(
    'no-repeat',
  );
  // This lesson has the widest table.
  for (const url of ['operations/choosing-an-engine/', exercisePath('raft/request-vote'), 'progress/', '']) {
    await open(page, url);
    for (const width of [1280, 1000, 390]) {
      await page.setViewportSize({ width, height: 720 });
      await expect.poll(() => horizontalOverflow(page), `/${url} at ${width} px`).toBe(0);
    }
  }
  // A phone cuts a long title after two lines, at any font size.
  await page.setViewportSize({ width: 1280, height: 720 });
  const title = page.getByRole('link', { name: /^Resume/ }).locator('> :last-child');
  expect(await title.evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
});
