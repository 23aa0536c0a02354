/**
 * The learner's work survives real faults: a killed renderer, a full or blocked storage, and concurrent tabs.
 * The unit tests in src/features/progress cover the store's logic, including eviction, interrupted imports and
 * simultaneous edits.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { chromium, type Browser, type Page } from '@playwright/test';
import { readCatalogue, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  clickToolbar,
  downloadFrom,
  fillStorage,
  importProgress,
  loadEditor,
  open,
  openExercise,
  recordConsoleErrors,
  replaceCode,
  solve,
  store,
  storedText,
  submit,
  waitForIdle,
} from './support/actions.ts';
import { expect, recordErrors, rendered, smoke, test } from './support/fixtures.ts';
import {
  button,
  checkButton,
  codeEditor,
  consoleOutput,
  liveExample,
  verdict,
  workspace,
} from './support/locators.ts';
import { lessonPath } from './support/paths.ts';
import { editorFile, exportWithChecks, storedItem } from './support/saved-work.ts';

const { id, lesson } = readCatalogue(repoRoot)[0]!.exercises[0]!;
const solution = readReferenceSolution(id, repoRoot);

const historyPanel = (page: Page) => page.getByRole('region', { name: 'History' });
const expectStored = (page: Page, text: string) => expect.poll(() => storedText(page)).toContain(text);

/** Stores one version of the exercise, as an earlier visit would have. */
const storeVersion = (page: Page, at: number, label: string, code: string) =>
  store(page, storedItem(`exercise:${id}`, at, { label, files: { [editorFile(id)]: code }, session: 'old' }));

/** Kills the renderer processes, so that no unload handler runs. */
async function killRenderer(browser: Browser, page: Page) {
  const crashed = page.waitForEvent('crash');
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  for (const { type, id } of processInfo) if (type === 'renderer') process.kill(id, 'SIGKILL');
  await crashed;
  await session.detach();
}

test(
  'an exercise, a live example and a prediction survive leaving right after a keystroke',
  smoke,
  async ({ page }) => {
    const consoleErrors = recordConsoleErrors(page);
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
    expect(consoleErrors).toEqual([]);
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

test('the history shows each version’s result, restores one, and manages the focus', async ({ page }) => {
  const editor = await openExercise(page, id);
  const [panel, more] = [historyPanel(page), button(workspace(page), 'More')];
  // `replaceCode` empties the editor first, and a save at that moment would add a version.
  const pasteOver = async (code: string) => {
    await editor.press('ControlOrMeta+a');
    await editor.evaluate((element, code) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', code);
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    }, code);
  };
  await pasteOver(solution);
  await checkButton(page).click();
  await expect(verdict(page)).toHaveText(/^Solved/);
  await pasteOver('// broken\n');
  await clickToolbar(workspace(page), 'Reset');
  await expect(editor).toContainText('unfinished');
  await clickToolbar(workspace(page), 'History');
  await expect(panel.getByRole('listitem')).toHaveText([/\nbefore reset, protected$/, /\nsolved$/], rendered);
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
  // History labels an edit as another tab's only if the two were made within `storageLagMs`.
  await context.clock.setFixedTime(Date.now());
  const first = await openExercise(page, id);
  const other = await context.newPage();
  const second = await openExercise(other, id);
  await replaceCode(first, '// from the first tab\n');
  await expect(second).toHaveText('// from the first tab');
  // `replaceCode` makes two edits. If they're saved separately, the second one ends the offer to restore.
  await second.press('ControlOrMeta+a');
  await other.keyboard.insertText('// from the second tab\n');
  await expect(first).toHaveText('// from the second tab');
  await expect(workspace(page)).toContainText('a newer edit from another tab', rendered);
  await clickToolbar(workspace(other), 'History');
  await expect(historyPanel(other)).toContainText('from another tab');
  await button(workspace(page), 'Restore').click();
  for (const editor of [first, second]) await expect(editor).toHaveText('// from the first tab');
});

test('lines that are copied from History’s diff paste as code', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const unchanged = Array.from({ length: 12 }, (_, index) => `// line ${index + 1}`);
  const deleted = ['function one() {', '', '  return 1;', '}'];
  await open(page, 'progress/');
  await storeVersion(page, 1_000, 'edited', [...deleted, ...unchanged].join('\n'));
  await storeVersion(page, 100_000, 'edited', unchanged.join('\n'));
  await openExercise(page, id);
  await clickToolbar(workspace(page), 'History');
  const diff = historyPanel(page).getByRole('group', { name: 'Changes' });
  await expect(diff).toContainText('unchanged lines');
  await diff.evaluate((diff) => getSelection()!.selectAllChildren(diff));
  await page.keyboard.press('ControlOrMeta+c');
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied.trim().split(/\r?\n/)).toEqual([...deleted, ...unchanged.slice(0, 3)]);

  const first = (await diff.getByRole('cell', { name: 'function one' }).boundingBox())!;
  const last = (await diff.getByRole('cell', { name: '}' }).boundingBox())!;
  // Right of the sign, on it, and left of it.
  for (const offset of [4, 12, 28]) {
    await page.evaluate(() => getSelection()!.removeAllRanges());
    await page.evaluate(() => navigator.clipboard.writeText('nothing'));
    await page.mouse.move(first.x - offset, first.y + first.height / 2);
    await page.mouse.down();
    await page.mouse.move(last.x + 50, last.y + last.height / 2, { steps: 4 });
    await page.mouse.up();
    await page.keyboard.press('ControlOrMeta+c');
    expect((await page.evaluate(() => navigator.clipboard.readText())).split(/\r?\n/)).toEqual(deleted);
  }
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

test(
  'the code that an import replaces can be restored, however long the file’s history is',
  smoke,
  async ({ page }) => {
    const large = (comment: string) => `// ${comment}\n${'// padding\n'.repeat(1_000)}`;
    const editor = await openExercise(page, id);
    await storeVersion(page, 1_000, 'edited', large('first attempt'));
    await storeVersion(page, 100_000, 'edited', large('only in this browser'));
    await open(page, 'progress/');
    const checks = Array.from({ length: 12 }, (_, index) => large(`check ${index + 1}`));
    await importProgress(page, exportWithChecks(id, checks));
    await openExercise(page, id);
    await expect(editor).toContainText('// check 12');
    await clickToolbar(workspace(page), 'History');
    await historyPanel(page)
      .getByRole('button', { name: /before import, protected/ })
      .click();
    await button(historyPanel(page), 'Restore').click();
    await expect(editor).toContainText('// only in this browser');
  },
);

test('a reset waits until the learner has made room for the code that it replaces', async ({ page }) => {
  const editor = await openExercise(page, id);
  await replaceCode(editor, `// ${'long '.repeat(2_000)}`);
  await clickToolbar(workspace(page), 'Reset');
  await expect(workspace(page)).toContainText('Reset to the starter code.', rendered);
  await fillStorage(page);
  await replaceCode(editor, `// ${'mine '.repeat(1_000)}`);
  await clickToolbar(workspace(page), 'Reset');
  await expect(workspace(page)).toContainText('Your code wasn’t replaced', rendered);
  await expect(editor).toContainText('mine mine');
  const download = await downloadFrom(page, () => button(page, 'Save as a file').click());
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/long long.*mine mine/s);
  await button(page, 'Delete older versions from every history').click();
  await expectStored(page, 'mine mine');
  await clickToolbar(workspace(page), 'Reset');
  await expect(workspace(page)).toContainText('Reset to the starter code.', rendered);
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
  await storeVersion(page, 1_000, 'original', '// the old stub\n');
  await storeVersion(page, 2_000, 'edited', '// my old code\n');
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

test('leaving an exercise during a check doesn’t save a failure', async ({ page }) => {
  await openExercise(page, id);
  await solve(page, solution);
  await submit(page, `${solution}\nawait new Promise(() => {});`);
  await expectStored(page, 'await new Promise');
  await page
    .locator(`a[href*="${lessonPath(lesson!)}"]:visible`)
    .first()
    .click();
  await loadEditor(liveExample(page));
  await waitForIdle(page);
  expect(await storedText(page)).not.toContain('You stopped');
});

test('a crash of the grader is an unfinished check, and the exercise stays solved', async ({ page }) => {
  await openExercise(page, id);
  await solve(page, solution);
  await expectStored(page, 'verdict:');
  const sandbox = page.frames().find((frame) => frame !== page.mainFrame())!;
  await sandbox.evaluate(() => {
    const { postMessage } = MessagePort.prototype;
    MessagePort.prototype.postMessage = function (data) {
      const isCrash = data.message?.entry?.type === 'end';
      postMessage.call(this, isCrash ? { ...data, message: { type: 'killed', reason: 'crashed' } } : data);
    };
  });
  await submit(page, solution);
  const result = page.getByRole('region', { name: 'Test result' });
  await expect(result).toContainText(/^The check didn’t finish\.The grader crashed during “/);
  await expect(result).not.toContainText(/failed|stricter/i);
  await page.reload();
  await expect(result).toContainText('Solved.');
});
