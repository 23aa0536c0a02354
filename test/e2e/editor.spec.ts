import type { Locator, Page } from '@playwright/test';
import { readCatalogue } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { expectAccessibleLayout, widths } from './support/accessibility.ts';
import {
  holdRequests,
  loadEditor,
  open,
  openExercise,
  pressKeys,
  replaceCode,
  waitForIdle,
} from './support/actions.ts';
import { expect, phone, smoke, test, withTypeChecker } from './support/fixtures.ts';
import { button, liveExample, typeErrors, workspace } from './support/locators.ts';
import { exercisePath, lessonPath } from './support/paths.ts';

const example = readExamples().find(({ files }) => Object.keys(files).length > 1)!;
const { id } = readCatalogue(repoRoot)[0]!.exercises[0]!;

const lines = (editor: Locator) => editor.locator('.cm-line');

/** Holds back a script. The returned function waits for its request, delivers it, and waits until it has run. */
async function holdScript(page: Page, url: RegExp): Promise<() => Promise<void>> {
  const release = await holdRequests(page, url);
  const requested = page.waitForRequest(url);
  return async () => {
    const request = await requested;
    release();
    await (await request.response())!.finished();
    await waitForIdle(page);
  };
}

/** Types like a phone's keyboard or an IME, which replace the whole word with each letter. */
async function compose(page: Page, word: string, afterThirdLetter: () => Promise<unknown>): Promise<void> {
  const session = await page.context().newCDPSession(page);
  for (let length = 1; length < word.length; length++) {
    const text = word.slice(0, length);
    await session.send('Input.imeSetComposition', { text, selectionStart: length, selectionEnd: length });
    if (length === 3) await afterThirdLetter();
  }
  await session.send('Input.insertText', { text: word });
}

test.describe('a word that is being composed is inserted once', () => {
  test('if the type checker loads meanwhile', smoke, async ({ newSession }) => {
    const page = await newSession({ ...phone, ...withTypeChecker });
    const deliver = await holdScript(page, /lockstep-types\.\w+\.js/);
    const editor = await openExercise(page, id);
    await replaceCode(editor, 'const a: string = 1;\n');
    await compose(page, 'replica', deliver);
    await expect(typeErrors(editor).first()).toBeVisible();
    await expect(lines(editor)).toHaveText(['const a: string = 1;', 'replica']);
  });

  for (const [change, selection, expected] of [
    ['adds a line', 'ControlOrMeta+Home', ['// other tab', 'const a = 1;', 'replica']],
    ['replaces the code', 'ControlOrMeta+a', ['// other tab', 'replica']],
  ] as const)
    test(`if another tab ${change} meanwhile`, async ({ page, context }) => {
      const editor = await openExercise(page, id);
      const otherEditor = await openExercise(await context.newPage(), id);
      await replaceCode(editor, 'const a = 1;\n');
      await compose(page, 'replica', async () => {
        await expect(lines(otherEditor)).toHaveText(['const a = 1;', 'rep']);
        await otherEditor.press(selection);
        await otherEditor.page().keyboard.insertText('// other tab\n');
        await expect(workspace(page).getByText(/edit(ed in| from) another tab/)).toBeVisible();
      });
      for (const each of [editor, otherEditor]) await expect(lines(each)).toHaveText([...expected]);
    });

  test('if the editor loads meanwhile, and typing continues at the same position', async ({ page }) => {
    const deliver = await holdScript(page, /lockstep-editor\.\w+\.js/);
    await open(page, lessonPath(example.lesson));
    const region = liveExample(page, example.title);
    await region.scrollIntoViewIfNeeded();
    const firstLine = Object.values(example.files)[0]!.split('\n')[0]!;
    await region.getByText(firstLine.split(' ')[0]!, { exact: true }).first().click();
    await pressKeys(page, 'Home', '/', '/', 'n', 'Enter');
    await compose(page, 'replica', deliver);
    const editor = await loadEditor(region);
    await expect(editor).toBeFocused();
    await pressKeys(page, ';');
    await expect(lines(editor).nth(0)).toHaveText('//n');
    await expect(lines(editor).nth(1)).toHaveText(`replica;${firstLine}`);
  });
});

/** Ctrl+S shows a confirmation until the next edit, and doesn't open the browser's dialog. */
async function expectSaveShortcut(region: Locator) {
  const page = region.page();
  await replaceCode(await loadEditor(region), '// mine\n');
  const prevented = await page.evaluateHandle(() => {
    const keys: string[] = [];
    addEventListener('keydown', (event) => event.defaultPrevented && keys.push(event.key));
    return keys;
  });
  await pressKeys(page, 'ControlOrMeta+s');
  expect(await prevented.jsonValue()).toContain('s');
  await expect(region.getByText(/^Saved\./)).toBeVisible();
  await page.keyboard.insertText('// more\n');
  await expect(region.getByText(/^Saved\./)).toHaveCount(0);
}

test('each file keeps its cursor, scroll position and undo history, and Ctrl+S saves', async ({ page }) => {
  await page.goto(lessonPath(example.lesson));
  const region = liveExample(page, example.title);
  const editor = await loadEditor(region);
  const [first, second] = Object.keys(example.files).map((path) => path.slice(1)) as [string, string];
  const showFile = async (name: string) => {
    await region.getByRole('tab', { name }).click();
    await expect(editor).toHaveAccessibleName(name);
  };
  const scrollTop = () => region.locator('.cm-scroller').evaluate(({ scrollTop }) => scrollTop);
  const activeLine = region.locator('.cm-activeLine');

  await replaceCode(editor, Array.from({ length: 260 }, (_, index) => `// line ${index + 1}`).join('\n'));
  await pressKeys(page, ...Array<string>(5).fill('ArrowUp'));
  await page.keyboard.insertText(' here');
  await waitForIdle(page);
  const before = await scrollTop();
  expect(before).toBeGreaterThan(0);

  await showFile(second);
  await editor.focus();
  await page.keyboard.insertText('/* also here */');
  await showFile(first);
  await expect(activeLine).toHaveText('// line 255 here');
  await expect.poll(scrollTop).toBe(before);
  await editor.press('ControlOrMeta+z');
  await expect(activeLine).toHaveText('// line 255');

  await showFile(second);
  await expect(activeLine).toContainText('/* also here */');
  await editor.focus();
  // The second undo must not reach the other file's history.
  await pressKeys(page, 'ControlOrMeta+z', 'ControlOrMeta+z');
  await expect(lines(editor).first()).toHaveText(example.files[`/${second}`]!.split('\n')[0]!);
  await expectSaveShortcut(region);
});

test('the exercise editor handles right-to-left text, indentation, wrapping and Ctrl+S', async ({ page }) => {
  const editor = await openExercise(page, id);
  const text = async () =>
    (await lines(editor).allInnerTexts())
      .map((line) => line.replace(/\n$/, ''))
      .join('\n')
      .trimEnd();

  for (const comment of ['// שלום עולם', '// مرحبا']) {
    const line = `const fee = 5; ${comment}`;
    for (const [keys, expected] of [
      [['Control+Home', 'End', 'x'], `${line}x`],
      [['Control+End', 'ArrowLeft', 'Delete'], line.slice(0, -1)],
      [['Control+End', 'Home', 'x'], `x${line}`],
      [['Control+Home', 'Shift+End', 'Delete'], ''],
    ] as const) {
      await replaceCode(editor, line);
      await pressKeys(page, ...keys);
      await expect.poll(text, keys.join()).toBe(expected);
    }
  }
  // In a wrapped line, End goes to the end of the visual row.
  const long = `// ${'שלום '.repeat(60)}`.trimEnd();
  await replaceCode(editor, long);
  await pressKeys(page, 'Control+Home', 'End', 'x');
  await expect.poll(async () => (await text()).indexOf('x')).toBeGreaterThan(20);
  expect((await text()).indexOf('x')).toBeLessThan(long.length);

  await replaceCode(editor, '');
  await page.keyboard.type("switch (kind) {\ncase 'open':\nreturn 1;\ndefault:\nreturn 2;");
  await expect
    .poll(text)
    .toBe("switch (kind) {\n  case 'open':\n    return 1;\n  default:\n    return 2;\n}");

  await replaceCode(editor, `{\n    call(${'value, '.repeat(30)});\n}`);
  const { indent, height } = await lines(editor)
    .nth(1)
    .evaluate((line) => {
      const range = document.createRange();
      range.selectNodeContents(line);
      const lefts = [...range.getClientRects()].filter(({ width }) => width > 0).map(({ left }) => left);
      return {
        indent: Math.min(...lefts.slice(1)) - line.getBoundingClientRect().left,
        height: line.clientHeight,
      };
    });
  expect(height, 'the line wraps').toBeGreaterThan(30);
  expect(indent, 'wrapped rows keep the indentation of four characters').toBeGreaterThan(25);
  await expect(editor).toHaveCSS('color-scheme', 'light');
  await expectSaveShortcut(workspace(page));
});

for (const width of widths)
  test(`Ctrl+F finds and replaces in lines that aren’t rendered, at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 720 });
    const editor = await openExercise(page, id);
    await replaceCode(editor, `// needle 1\n// needle 2\n${'// hay\n'.repeat(300)}`);
    await expect(editor).not.toContainText('needle');
    const field = page.getByRole('textbox', { name: 'Find' });
    await pressKeys(page, 'ControlOrMeta+f');
    await page.keyboard.type('needle');
    await expect(page.locator('.cm-search').getByRole('status')).toHaveText('2 results');
    await pressKeys(page, 'Enter', 'Enter');
    await expect(field).toBeFocused();
    await expect(page.locator('.cm-activeLine')).toHaveText('// needle 2');
    await expect(page.locator('.cm-searchMatch-selected')).toBeInViewport();
    await expectAccessibleLayout(page, '.cm-search', 'the search');

    await page.getByRole('textbox', { name: 'Replace' }).pressSequentially('pin');
    await button(page, 'Replace all').press('Enter');
    await expect(lines(editor).first()).toHaveText('// pin 1');
    // The first Escape only closes the search, so Tab still indents.
    await editor.focus();
    await pressKeys(page, 'Escape', 'Tab');
    await expect(field).toHaveCount(0);
    await expect(editor).toBeFocused();
    await pressKeys(page, 'Escape', 'Tab');
    await expect(editor).not.toBeFocused();
  });

test('without JavaScript, a notice replaces Run and Check', async ({ newSession }) => {
  const page = await newSession({ javaScriptEnabled: false });
  for (const [path, region, label] of [
    [lessonPath(example.lesson), liveExample(page), 'Run'],
    [exercisePath(id), workspace(page), 'Check'],
  ] as const) {
    await page.goto(path);
    expect(await region.locator('noscript').innerText()).toContain('Enable JavaScript');
    await expect(region.getByText(label, { exact: true })).toBeHidden();
  }
});

test('without JavaScript, a phone shows an exercise’s task and its code', async ({ newSession }) => {
  const page = await newSession({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });
  await page.goto(exercisePath(id));
  await expect(workspace(page).getByRole('listitem').first()).toBeVisible();
  await expect(workspace(page).getByText('export').first()).toBeVisible();
});
