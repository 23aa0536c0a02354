import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { expectAccessibleLayout } from './support/accessibility.ts';
import {
  clickToolbar,
  downloadFrom,
  flushTimers,
  loadEditor,
  replaceCode,
  setHash,
  storedText,
  waitForIdle,
} from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { button, codeEditor, consoleOutput, liveExample } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const sharedCode = 'console.log("shared", "code");\n';
const banner = (page: Page) => liveExample(page).getByRole('note', { name: 'Shared code' });
const linkField = (page: Page) => liveExample(page).getByLabel('Link to this code');

async function editExample(page: Page, code: string) {
  await page.goto(lessonPath(readExamples()[0]!.lesson));
  const example = liveExample(page);
  await replaceCode(await loadEditor(example), code);
  return { example, editor: codeEditor(example), output: consoleOutput(example) };
}

/** Shares the example while the clipboard is blocked, and returns the hash of the link that is shown instead. */
async function shareWithoutClipboard(page: Page): Promise<string> {
  await page.evaluate(() => void (navigator.clipboard.writeText = () => Promise.reject(new Error('denied'))));
  await clickToolbar(liveExample(page), 'Share');
  await expect(linkField(page)).toHaveValue(/#code=1\.[\w-]+$/);
  return new URL(await linkField(page).inputValue()).hash;
}

test(
  'a link shows the code in another browser, and runs it only on request',
  smoke,
  async ({ page, context, newSession }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await clickToolbar((await editExample(page, sharedCode)).example, 'Share');
    await expect(liveExample(page).getByText(/Link copied/)).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    expect(link).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/.*\/#code=1\.[\w-]+$/);

    const other = await newSession();
    await other.clock.install();
    await other.goto(link);
    const example = liveExample(other);
    await expect(banner(other)).toContainText('shared code, not yours');
    const editor = await loadEditor(example);
    await expect(editor).toContainText('"shared", "code"');
    await editor.press('ControlOrMeta+End');
    await other.keyboard.type('// typed');
    await flushTimers(other);
    await expect(example).not.toContainText(/Running…|Finished in|blocked/, rendered);
    await expect(consoleOutput(example)).toHaveText('');

    await button(example, 'Run').click();
    await expect(consoleOutput(example)).toContainText('shared code');
  },
);

test('shared code isn’t stored until the reader keeps it', async ({ page, newSession }) => {
  const author = await newSession();
  await editExample(author, sharedCode);
  const hash = await shareWithoutClipboard(author);
  await expectAccessibleLayout(author, '[aria-label^="Live example: "]', 'the link field');
  await author.close();

  const { example, editor, output } = await editExample(page, 'console.log("my", "own");\n');
  await expect(output).toContainText('my own');

  await test.step('edit and run it, then go back', async () => {
    await setHash(page, hash);
    await expect(editor).toContainText('"shared", "code"');
    await expectAccessibleLayout(page, '[aria-label^="Live example: "]', 'the banner');
    await editor.press('ControlOrMeta+End');
    await page.keyboard.insertText('console.log("typed", "here");');
    await button(example, 'Run').click();
    await expect(output).toContainText('typed here');
    await button(example, 'Back to my code').click();
    await expect(editor).toContainText('"my", "own"');
    await expect(output).toContainText('my own');
    await expect(page, 'a reload must not reopen the link').not.toHaveURL(/#/);
  });

  await test.step('leave the page and return', async () => {
    await page.getByRole('link', { name: 'Progress', exact: true }).click();
    await expect(page.getByRole('heading', { name: 'Progress', exact: true })).toBeVisible();
    // Leaving the lesson has flushed any pending save.
    expect(await storedText(page)).not.toMatch(/shared|typed/);
    await page.goBack();
    await expect(await loadEditor(example)).toContainText('"my", "own"');
    await expect(banner(page)).toHaveCount(0);
  });

  await test.step('open the link again and keep the code', async () => {
    await setHash(page, hash);
    await expect(editor).toContainText('"shared", "code"');
    const keep = button(banner(page), 'Keep this code');
    await keep.click({ trial: true });
    await waitForIdle(page);
    const scrollTop = await page.evaluate(() => Math.round(scrollY));
    await keep.click();
    await expect(
      example.getByText('The shared code is now yours. Your previous code is in the history.'),
    ).toBeVisible();
    await expect(output).toContainText('shared code');
    expect(await page.evaluate(() => Math.round(scrollY))).toBe(scrollTop);
    await expect(page).not.toHaveURL(/#/);
    await page.reload();
    await expect(await loadEditor(example)).toContainText('"shared", "code"');
    await clickToolbar(example, 'History');
    await expect(example.getByText('"my", "own"').first()).toBeVisible();
  });
});

test('a damaged link shows an error, and the example still works', async ({ page }) => {
  await page.goto(`${lessonPath(readExamples()[0]!.lesson)}#code=1.abc`);
  const alert = page.getByRole('alert');
  await expect(alert).toContainText('damaged or incomplete');
  await expectAccessibleLayout(page, '[role="alert"]', 'the error');
  await liveExample(page).scrollIntoViewIfNeeded();
  await expect(liveExample(page)).toContainText('Finished in', rendered);
  await expect(consoleOutput(liveExample(page))).toHaveText(/\S/);
  await button(alert, 'Close').click();
  await expect(alert).toHaveCount(0);

  await setHash(page, '#code=1.%E0%A4%A');
  await expect(alert).toContainText('damaged or incomplete');
});

test('code that is too long for a link can be downloaded', async ({ page }) => {
  const noise = Array.from({ length: 4_000 }, (_, n) => Math.imul(n + 1, 0x9e3779b1).toString(36)).join('');
  const { example } = await editExample(page, `// ${noise}\n`);
  await clickToolbar(example, 'Share');
  await expect(
    example.getByText(/too long for a link: .* the limit is 16,000\. Download the code/),
  ).toBeVisible();
  await expect(linkField(page)).toHaveCount(0);

  const download = await downloadFrom(page, () => clickToolbar(example, 'Download'));
  const content = readFileSync(await download.path(), 'utf8');
  const isZip = Object.keys(readExamples()[0]!.files).length > 1;
  expect(download.suggestedFilename()).toMatch(isZip ? /\.zip$/ : /\.ts$/);
  expect(isZip ? content.slice(0, 2) : content).toBe(isZip ? 'PK' : `// ${noise}\n`);
});
