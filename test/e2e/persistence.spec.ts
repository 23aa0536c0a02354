/**
 * The learner's work survives real faults: a killed renderer, a full or blocked storage, and concurrent tabs.
 * The unit tests in src/features/progress cover the store's logic.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { chromium, type Browser, type Page } from '@playwright/test';
import { build } from 'esbuild';
import { exerciseIds, readCatalogue, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  clickToolbar,
  downloadFrom,
  loadEditor,
  openExercise,
  replaceCode,
  solve,
  store,
  storedText,
  waitForIdle,
} from './support/actions.ts';
import { expect, recordErrors, rendered, smoke, test } from './support/fixtures.ts';
import { button, codeEditor, consoleOutput, liveExample, workspace } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';
import { editorFile, storedItem } from './support/saved-work.ts';

const { id, lesson } = readCatalogue(repoRoot)[0]!.exercises[0]!;
const solution = readReferenceSolution(id, repoRoot);

const historyPanel = (page: Page) => page.getByRole('region', { name: 'History' });
const expectStored = (page: Page, text: string) => expect.poll(() => storedText(page)).toContain(text);

/** Stores one version of the exercise, as an earlier visit would have. */
const storeVersion = (page: Page, at: number, what: string, code: string, session = `session-${at}`) =>
  store(page, storedItem(`exercise:${id}`, at, { what, files: { [editorFile(id)]: code }, session }));

/** Kills the renderer processes, so that no unload handler runs. */
async function killRenderer(browser: Browser, page: Page) {
  const crashed = page.waitForEvent('crash');
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  for (const { type, id } of processInfo) if (type === 'renderer') process.kill(id, 'SIGKILL');
  await crashed;
  await session.detach();
}

const fillStorage = (page: Page) =>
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

test(
  'an exercise, a live example and a prediction survive leaving right after a keystroke',
  smoke,
  async ({ page }) => {
    await replaceCode(await openExercise(page, id), '// my exercise');
    await page.goto(lessonPath(lesson!));
    const example = liveExample(page);
    await replaceCode(await loadEditor(example), 'console.log("my", "example");');
    const choice = page.getByRole('radio').nth(1);
    await choice.check();
    await page.reload();
    await expect(await loadEditor(example)).toHaveText('console.log("my", "example");');
    await expect(consoleOutput(example)).toContainText('my example');
    await expect(choice).toBeChecked();
    await expect(example).toContainText(/^edited$/m, rendered);
    await clickToolbar(example, 'Reset');
    await expect(codeEditor(example)).not.toContainText('"my"');
    await expect(example).not.toContainText(/^edited$/m, rendered);
    await expect(await openExercise(page, id)).toHaveText('// my exercise');
  },
);

test('a crash in the middle of a write keeps the previous version', async ({ page, context, browser }) => {
  await replaceCode(await openExercise(page, id), '// complete\n');
  await expectStored(page, '// complete');
  // The next write stores half of its value, and then hangs until the renderer is killed.
  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (!value.includes('// torn')) return setItem.call(this, key, value);
      setItem.call(this, key, value.slice(0, value.length / 2));
      console.log('hanging');
      for (;;);
    };
  });
  const hanging = page.waitForEvent('console', (message) => message.text() === 'hanging');
  await page.keyboard.insertText('// torn');
  await hanging;
  await killRenderer(browser, page);

  const next = await context.newPage();
  await expect(await openExercise(next, id)).toHaveText('// complete');
  const items = Object.entries(JSON.parse(await storedText(next)) as Record<string, string>);
  const torn = items.filter(([key, value]) => key.startsWith('lockstep:v2:') && !value.endsWith('}'));
  expect(torn).toHaveLength(1);
});

test('a crash in the middle of an import changes nothing, and the import can be repeated', async ({
  page,
  context,
  browser,
}) => {
  const { outputFiles } = await build({
    stdin: {
      contents:
        "import { progressStore as progress } from './src/features/progress/progress-store.ts'; Object.assign(window, { progress });",
      resolveDir: repoRoot,
    },
    bundle: true,
    format: 'iife',
    write: false,
  });
  const progressScript = { content: outputFiles[0]!.text };
  const file = JSON.stringify({
    format: 'lockstep-progress',
    version: 1,
    exportedAt: 9e12,
    exercises: Object.fromEntries(
      exerciseIds(repoRoot).map((id) => [
        id,
        { versions: [{ what: 'edited', files: { [editorFile(id)]: '// imported\n' }, at: 9e12 }] },
      ]),
    ),
    examples: {},
    predictions: { 'c/l#q': { answer: 'imported', at: 1 } },
  });
  const importInto = (page: Page) =>
    page.evaluate(`progress().importProgress(${JSON.stringify(file)}).sentence`);

  await replaceCode(await openExercise(page, id), '// mine\n');
  await expectStored(page, '// mine');
  await page.addScriptTag(progressScript);
  await page.evaluate(() => {
    const { setItem } = Storage.prototype;
    let writes = 0;
    Storage.prototype.setItem = function (key, value) {
      if (!value.includes('// imported') || ++writes < 4) return setItem.call(this, key, value);
      console.log('hanging');
      for (;;);
    };
  });
  const hanging = page.waitForEvent('console', (message) => message.text() === 'hanging');
  importInto(page).catch(() => {});
  await hanging;
  await killRenderer(browser, page);

  const next = await context.newPage();
  await expect(await openExercise(next, id)).toHaveText('// mine');
  expect(await storedText(next), 'part of the import was written').toContain('// imported');
  await next.addScriptTag(progressScript);
  expect(await next.evaluate('JSON.stringify(progress().exportProgress())')).not.toContain('imported');
  expect(await importInto(next)).toMatch(/^Imported\./);
  await next.reload();
  await expect(await loadEditor(workspace(next))).toHaveText('// imported');
  await clickToolbar(workspace(next), 'History');
  await expect(historyPanel(next)).toContainText('before import');
});

test('the history shows each version’s result, restores one, and manages the focus', async ({ page }) => {
  const editor = await openExercise(page, id);
  const [panel, more] = [historyPanel(page), button(workspace(page), 'More')];
  await solve(page, solution);
  await replaceCode(editor, '// broken\n');
  await clickToolbar(workspace(page), 'Reset');
  await expect(editor).toContainText('unfinished');
  await clickToolbar(workspace(page), 'History');
  await expect(panel.getByRole('listitem')).toHaveText([/\nbefore reset$/, /\nsolved$/], rendered);
  await expect(panel.getByRole('heading', { name: 'History' })).toBeFocused();
  await panel.getByRole('button', { name: /solved/ }).click();
  await expect(panel.getByRole('table')).toContainText('BEGIN SOLUTION');
  await button(panel, 'Restore').click();
  await expect(editor).toContainText('BEGIN SOLUTION');
  await expect(more).toBeFocused();

  await clickToolbar(workspace(page), 'History');
  await expect(panel.getByRole('heading', { name: 'History' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(panel).toHaveCount(0);
  await expect(more).toBeFocused();
});

test('two tabs show the later edit, and the other can be restored', async ({ page, context }) => {
  const first = await openExercise(page, id);
  const other = await context.newPage();
  const second = await openExercise(other, id);
  await replaceCode(first, '// from the first tab\n');
  await expect(second).toHaveText('// from the first tab');
  await replaceCode(second, '// from the second tab\n');
  await expect(first).toHaveText('// from the second tab');
  await expect(workspace(page)).toContainText('a newer edit from another tab', rendered);
  await clickToolbar(workspace(other), 'History');
  await expect(historyPanel(other)).toContainText('from another tab');
  await button(workspace(page), 'Restore').click();
  for (const editor of [first, second]) await expect(editor).toHaveText('// from the first tab');
});

test('simultaneous edits in two tabs are both kept', async ({ page, context }) => {
  // Holds back `storage` events while `heldEvents` exists, so that neither tab is told of the other's edit.
  await context.addInitScript(() =>
    addEventListener('storage', (event) => {
      const { heldEvents } = window as { heldEvents?: StorageEvent[] };
      if (!heldEvents) return;
      event.stopImmediatePropagation();
      heldEvents.push(event);
    }),
  );
  const first = await openExercise(page, id);
  await replaceCode(first, '// shared');
  const other = await context.newPage();
  const second = await openExercise(other, id);
  await expect(second).toHaveText('// shared');
  for (const tab of [page, other]) await tab.evaluate('window.heldEvents = []');
  await replaceCode(first, '// earlier');
  await expectStored(page, '// earlier');
  await expect(second).toHaveText('// shared');
  await replaceCode(second, '// later');
  await expectStored(page, '// later');
  await expect(first).toHaveText('// earlier');

  for (const tab of [page, other])
    await tab.evaluate(() => {
      const { heldEvents } = window as { heldEvents?: StorageEvent[] };
      Object.assign(window, { heldEvents: undefined });
      for (const event of heldEvents!) dispatchEvent(new StorageEvent('storage', event));
    });
  for (const editor of [first, second]) await expect(editor).toHaveText('// later');
  await button(workspace(page), 'Restore').click();
  for (const editor of [first, second]) await expect(editor).toHaveText('// earlier');
});

test('a full storage is reported, offers a file, and recovers when there is space', async ({ page }) => {
  const editor = await openExercise(page, id);
  await fillStorage(page);
  await replaceCode(editor, '// no space\n');
  await expect(workspace(page)).toContainText('storage is full', rendered);
  const download = await downloadFrom(page, () => button(page, 'Save as a file').click());
  const file = readFileSync(await download.path(), 'utf8');
  expect(JSON.parse(file)).toMatchObject({ format: 'lockstep-progress', version: 1 });
  expect(file).toContain('// no space');

  await page.evaluate(() => {
    for (const key of Object.keys(localStorage)) if (key.startsWith('filler')) localStorage.removeItem(key);
  });
  await page.keyboard.insertText('// space again');
  await expect(workspace(page)).not.toContainText('storage is full', rendered);
  await page.reload();
  await expect(await loadEditor(workspace(page))).toContainText('// space again');
});

test('a save doesn’t rewrite the history, and drops its oldest part if the storage is full', async ({
  page,
}) => {
  await page.goto('404.html');
  for (let version = 0; version < 12; version++)
    await storeVersion(
      page,
      Date.now() - (100 - version) * 60_000,
      version === 4 ? 'solved' : 'edited',
      `// version ${version}.\n${'x'.repeat(3_900)}\n`,
    );
  const editor = await openExercise(page, id);
  const writeSizes = await page.evaluateHandle(() => {
    const sizes: number[] = [];
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (!key.startsWith('filler')) sizes.push(value.length);
      setItem.call(this, key, value);
    };
    return sizes;
  });
  await fillStorage(page);
  await replaceCode(editor, '// the newest version\n');
  await expectStored(page, '// the newest version');
  await expect(workspace(page)).not.toContainText('storage is full', rendered);
  expect(Math.max(...(await writeSizes.jsonValue())), 'the history has 48,000 characters').toBeLessThan(
    9_000,
  );
  const kept = (await storedText(page)).match(/(?<=\/\/ version )\d+/g)!.map(Number);
  // The first version, the solved one and the latest are never dropped.
  expect(kept).toEqual(expect.arrayContaining([0, 4, 11]));
  expect(kept).not.toContain(1);
});

test('blocked storage is reported once, offers a file, and exercises still work', async ({
  launchOptions,
  pageErrors,
}) => {
  // This is the setting “Block all cookies”.
  const profile = test.info().outputPath('profile');
  mkdirSync(`${profile}/Default`, { recursive: true });
  writeFileSync(
    `${profile}/Default/Preferences`,
    JSON.stringify({ profile: { default_content_setting_values: { cookies: 2 } } }),
  );
  const context = await chromium.launchPersistentContext(profile, launchOptions);
  try {
    recordErrors(context, pageErrors);
    const page = await context.newPage();
    await page.goto(lessonPath(lesson!));
    await expect(page.evaluate(() => localStorage.length)).rejects.toThrow(/Access is denied/);
    const warning = page.getByText(/is blocking storage/);
    const editor = await loadEditor(liveExample(page));
    await expect(warning).toHaveCount(0);
    await page.getByRole('radio').first().check();
    await expect(warning).toHaveCount(1);
    await replaceCode(editor, 'console.log("private", 1);\n');
    await page.keyboard.press('ControlOrMeta+s');
    await expect(consoleOutput(liveExample(page))).toContainText('private 1');
    await expect(warning).toHaveCount(1);
    const download = await downloadFrom(page, () => button(page, 'Save as a file').click());
    expect(readFileSync(await download.path(), 'utf8')).toContain('console.log(\\"private\\", 1);');

    const exerciseEditor = await openExercise(page, id);
    await solve(page, solution);
    await clickToolbar(workspace(page), 'Reset');
    await button(page, 'Undo reset').click();
    await expect(exerciseEditor).toContainText('BEGIN SOLUTION');
  } finally {
    await context.close();
  }
});

test('a changed stub keeps the learner’s code, and shows the difference once', async ({ page }) => {
  await page.goto('404.html');
  await storeVersion(page, 1_000, 'original', '// the old stub\n', 'old');
  await storeVersion(page, 2_000, 'edited', '// my old code\n', 'old');
  await expect(await openExercise(page, id)).toHaveText('// my old code');
  const notice = page.getByText(/has changed since you started/);
  await expect(notice).toBeVisible();
  await button(page, 'Show what changed').click();
  for (const line of ['// the old stub', "from '#course/unfinished'"])
    await expect(workspace(page).getByRole('table').filter({ hasText: line })).toBeVisible();
  await button(page, 'Keep my code').click();
  await expect(notice).toHaveCount(0);
  await page.reload();
  await expect(await loadEditor(workspace(page))).toHaveText('// my old code');
  await waitForIdle(page);
  await expect(notice).toHaveCount(0);
});
