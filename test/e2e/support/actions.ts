/** Steps that several tests or benchmarks share. */
import { expect, type Download, type Locator, type Page } from '@playwright/test';
import { button, checkButton, codeEditor, verdict, workspace } from './locators.ts';
import { exercisePath } from './paths.ts';

/** Waits until React has hydrated the page. It sends a key event, because editors and figures wait for the first input. */
export async function hydrate(page: Page): Promise<void> {
  await page.evaluate(() => dispatchEvent(new KeyboardEvent('keydown')));
  await page.locator('html[data-has-hydrated="true"]').waitFor({ state: 'attached' });
}

/** Navigates and waits for hydration. @param url absolute, or relative to the base path */
export async function open(page: Page, url: string): Promise<void> {
  await page.goto(url || './');
  await hydrate(page);
}

/** Scrolls to a live example or an exercise's workspace, and returns its editor when that accepts input. */
export async function loadEditor(region: Locator): Promise<Locator> {
  await hydrate(region.page());
  await region.scrollIntoViewIfNeeded();
  // A narrow window shows one column of an exercise at a time.
  const codeTab = button(region.page(), 'Code');
  if (await codeTab.isVisible()) await codeTab.click();
  await codeEditor(region).waitFor();
  return codeEditor(region);
}

/** Opens an exercise page and returns its editor. */
export async function openExercise(page: Page, id: string): Promise<Locator> {
  await page.goto(exercisePath(id));
  return loadEditor(workspace(page));
}

export async function replaceCode(editor: Locator, code: string): Promise<void> {
  const { keyboard } = editor.page();
  await editor.focus();
  await keyboard.press('ControlOrMeta+a');
  await keyboard.press('Delete');
  await keyboard.insertText(code);
}

/** Replaces the code on an exercise page and clicks Check. */
export async function submit(page: Page, code: string): Promise<void> {
  await replaceCode(await loadEditor(workspace(page)), code);
  await checkButton(page).click();
}

export async function solve(page: Page, solution: string): Promise<void> {
  await submit(page, solution);
  await expect(verdict(page)).toHaveText(/^Solved/);
}

/** Clicks a toolbar button, and first opens the More menu if the button is in there. */
export async function clickToolbar(
  region: Locator,
  name: 'History' | 'Solution' | 'Reset' | 'Download',
): Promise<void> {
  if (!(await button(region, name).isVisible())) await button(region, 'More').click();
  await button(region, name).click();
}

export async function pressKeys(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Returns the download that `action` starts. */
export async function downloadFrom(page: Page, action: () => Promise<unknown>): Promise<Download> {
  const [download] = await Promise.all([page.waitForEvent('download'), action()]);
  return download;
}

/** Holds back matching requests until the returned function is called. */
export async function holdRequests(page: Page, url: string | RegExp): Promise<() => void> {
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => route.continue()));
  return release;
}

/** Opens a page whose bundles arrive only when the returned function is called. */
export async function openWithoutScripts(page: Page, url: string): Promise<() => void> {
  const release = await holdRequests(page, '**/assets/js/**');
  // `DOMContentLoaded` waits for the bundles.
  await page.goto(url, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
  await page.evaluate(() => document.fonts.load('1em Inter'));
  return release;
}

/** Returns a list that collects the URLs of the page's matching requests from now on. */
export function recordRequests(page: Page, pattern = /./): readonly string[] {
  const urls: string[] = [];
  page.on('request', (request) => {
    if (pattern.test(request.url())) urls.push(request.url());
  });
  return urls;
}

/** Waits until the page has run the tasks and idle callbacks that it has queued. */
export const waitForIdle = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    for (let round = 0; round < 3; round++)
      await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1_000 }));
  });

/**
 * Fires the timers of the next five seconds, so that a test can assert that something doesn't happen after a delay.
 * Call `page.clock.install()` before the page sets those timers.
 */
export async function flushTimers(page: Page): Promise<void> {
  for (let second = 0; second < 5; second++) await page.clock.fastForward(1_000);
}

/** From now on, time passes in the page only when the test calls `page.clock.runFor`. */
export async function pauseClock(page: Page): Promise<void> {
  await page.clock.install({ time: 0 });
  // The clock runs between the two calls, and it can't be paused in the past.
  await page.clock.pauseAt(3_600_000);
}

export const setHash = (page: Page, hash: string) =>
  page.evaluate((hash) => void (location.hash = hash), hash);

export const boxOf = async (element: Locator) => (await element.boundingBox())!;

/** All of localStorage as JSON. */
export const storedText = (page: Page) => page.evaluate(() => JSON.stringify({ ...localStorage }));

export const store = (page: Page, items: Readonly<Record<string, string>>) =>
  page.evaluate((items) => void Object.assign(localStorage, items), items);

/** Puts these items into localStorage before any script of the next page runs. */
export const storeBeforeLoad = (page: Page, items: Readonly<Record<string, string>>) =>
  page.addInitScript((items) => void (window === top && Object.assign(localStorage, items)), items);

/**
 * Collects the errors that a page logs from now on, including those that React recovers from. It ignores the two files
 * that the test server leaves out.
 */
export function recordConsoleErrors(page: Page): readonly string[] {
  const errors: string[] = [];
  page.on('console', (message) => {
    // The service worker and the type checker.
    const isExpected = /when fetching the script|\/language\//.test(message.text() + message.location().url);
    if (message.type() === 'error' && !isExpected) errors.push(message.text());
  });
  return errors;
}

export const fillStorage = (page: Page) =>
  page.evaluate(() => {
    let count = 0;
    for (let size = 1_000_000; size >= 1; size = Math.floor(size / 2)) {
      try {
        for (; ; count++) localStorage.setItem(`filler${count}`, 'x'.repeat(size));
      } catch {
        // A value of half the size might still fit.
      }
    }
  });

/** On the progress page, imports a file that replaces some code. */
export async function importProgress(page: Page, text: string): Promise<void> {
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Import progress').click(),
  ]);
  await chooser.setFiles({ name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(text) });
  await button(page, 'Import the code').click();
  await expect(page.getByText('Imported.')).toBeVisible();
}
