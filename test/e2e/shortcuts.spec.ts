import type { Page } from '@playwright/test';
import { expectAccessibleLayout } from './support/accessibility.ts';
import {
  flushTimers,
  hydrate,
  loadEditor,
  open,
  openExercise,
  pauseClock,
  pressKeys,
} from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { lessons, titleOf } from './support/lessons.ts';
import { button, liveExample, searchBox } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Keyboard shortcuts' });
const dialogButton = (page: Page) => page.getByRole('button', { name: 'Keyboard shortcuts' });

/** Presses a key, with the pauses that distinguish a shortcut from typed or dictated text. Needs `page.clock`. */
async function pressShortcut(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await page.clock.fastForward(700);
}

test('a dialog lists the shortcuts, and returns the focus when it closes', async ({ page }) => {
  const path = lessonPath(lessons[1]!);
  await page.clock.install();
  await open(page, path);
  await dialogButton(page).press('Enter');
  await expect(dialog(page)).toContainText(
    /Run the example, or check the exercise\s+Ctrl\s*\+\s*Enter/,
    rendered,
  );
  await expectAccessibleLayout(page, 'dialog[open]', 'the dialog');
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toBeHidden();
  await expect(dialogButton(page)).toBeFocused();

  await page.keyboard.press('?');
  await expect(dialog(page)).toBeVisible();
  await page.keyboard.press('n');
  await flushTimers(page);
  await expect(page, 'shortcuts are off behind the dialog').toHaveURL(path);
  await button(dialog(page), 'Close').click();
  await expect(dialogButton(page)).toBeFocused();
});

test('a click outside the dialog closes it, but a text selection that ends there doesn’t', async ({
  page,
}) => {
  await open(page, lessonPath(lessons[1]!));
  await dialogButton(page).click();
  await dialog(page).getByText('Leave the editor').hover();
  await page.mouse.down();
  await page.mouse.move(5, 5, { steps: 5 });
  await page.mouse.up();
  await expect(dialog(page)).toBeVisible();
  await page.mouse.click(5, 5);
  await expect(dialog(page)).toBeHidden();
});

test('n, p, e and g p go to the next lesson, the previous one, the exercise and the progress page', async ({
  page,
}) => {
  await page.clock.install();
  await open(page, lessonPath(lessons[0]!));
  for (const [key, lesson] of [
    ['n', lessons[1]!],
    ['p', lessons[0]!],
  ] as const) {
    await pressShortcut(page, key);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(titleOf(lesson));
    await page.clock.fastForward(2_000);
  }
  await pressShortcut(page, 'e');
  await expect(page.locator(':focus')).toHaveAttribute('aria-label', /^Exercise: /);
  // The second key has a deadline, which a busy machine could miss.
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await pressKeys(page, 'g', 'p');
  await page.clock.resume();
  await expect(page).toHaveURL('progress/');
});

test('shortcuts don’t fire in an editor, or when they’re disabled', async ({ page }) => {
  const path = lessonPath(lessons[1]!);
  await page.clock.install();
  await page.goto(path);
  const editor = await loadEditor(liveExample(page));
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('// n p e gp ?');
  await flushTimers(page);
  await expect(editor).toContainText('// n p e gp ?');
  await expect(dialog(page)).toHaveCount(0);
  await expect(page).toHaveURL(path);

  await dialogButton(page).click();
  await dialog(page).getByRole('checkbox', { name: 'Enable single-key shortcuts' }).uncheck();
  await page.reload();
  await hydrate(page);
  await dialogButton(page).focus();
  for (const key of ['?', 'n', 'g', 'p']) await pressShortcut(page, key);
  await expect(dialog(page)).toHaveCount(0);
  await expect(page).toHaveURL(path);
});

// normalize-shortcut-key.test.ts covers more layouts.
test('shortcuts work on the Russian and Dvorak layouts', async ({ page }) => {
  // Playwright's keyboard has only the US layout. A sequence is sent in one task, so it can't time out.
  const press = (...keys: { key: string; code: string }[]) =>
    page.evaluate((keys) => {
      for (const key of keys)
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true }),
        );
    }, keys);
  await open(page, '');
  for (const [k, g, destinationKey, destination] of [
    [{ key: 'л', code: 'KeyK' }, { key: 'п', code: 'KeyG' }, { key: 'з', code: 'KeyP' }, 'progress/'],
    [{ key: 'k', code: 'KeyV' }, { key: 'g', code: 'KeyU' }, { key: 'h', code: 'KeyJ' }, './'],
  ] as const) {
    await press({ ...k, [process.platform === 'darwin' ? 'metaKey' : 'ctrlKey']: true });
    await expect(searchBox(page)).toBeFocused();
    await searchBox(page).blur();
    const title = await page.title();
    await press(g, destinationKey);
    await expect(page).toHaveURL(destination);
    await expect(page).not.toHaveTitle(title);
  }
});

test('text that is typed or dictated without a focused field doesn’t reach the code', async ({ page }) => {
  const editor = await openExercise(page, 'payments/holds');
  const stub = (await editor.textContent())!;
  await pauseClock(page);
  for (const text of ['we count replicas', 'every replica']) {
    for (const character of text) {
      await page.keyboard.type(character);
      await page.clock.runFor(150);
    }
    await page.clock.runFor(2_000);
    await expect(editor).toHaveText(stub);
    await page.keyboard.press('Escape');
  }
  await pressShortcut(page, 'e');
  await expect(editor).toBeFocused();
});
