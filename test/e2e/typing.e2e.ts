import type { Locator, Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { readCatalogue } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readExamples } from '../course/examples.ts';
import { often, ownBrowser } from './browser.ts';
import { editorOf, openPage, phone, site, taken, type, workbench } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

const browser = await ownBrowser();

/** A live example of two files. */
const example = readExamples().find(({ files }) => Object.keys(files).length > 1)!;
const exercise = readCatalogue(root)[0]!.exercises[0]!;
const exampleIn = (page: Page) => page.getByRole('region', { name: `Live example: ${example.title}` });

const linesOf = async (editor: Locator) =>
  (await editor.locator('.cm-line').allInnerTexts()).map((line) => line.replace(/\n$/, ''));

/** Delays a part of the page until `release`, which returns once the page has had time to use it. */
async function holdBack(page: Page, part: RegExp) {
  let letGo = () => {};
  const held = new Promise<void>((resolve) => (letGo = resolve));
  await page.route(part, async (route) => {
    await held;
    await route.continue();
  });
  const asked = page.waitForRequest(part);
  return {
    asked,
    async release() {
      letGo();
      await (await (await asked).response())!.finished();
      await idle(page);
    },
  };
}

const idle = (page: Page) =>
  page.evaluate(async () => {
    for (let times = 0; times < 3; times++) await new Promise((resolve) => requestIdleCallback(resolve));
  });

/**
 * Types a word like a phone's keyboard or a Japanese input method: letter by letter, replacing the whole word each
 * time.
 */
async function compose(page: Page, word: string, meanwhile: () => Promise<unknown>): Promise<void> {
  const keyboard = await page.context().newCDPSession(page);
  for (let letters = 1; letters < word.length; letters++) {
    const text = word.slice(0, letters);
    const end = { selectionStart: letters, selectionEnd: letters };
    await keyboard.send('Input.imeSetComposition', { text, ...end });
    if (letters === 3) await meanwhile();
  }
  await keyboard.send('Input.insertText', { text: word });
}

describe('a composed word is written once', () => {
  it('when the types arrive meanwhile', often, async () => {
    const context = await browser.newContext(phone);
    const page = await context.newPage();
    const types = await holdBack(page, /lockstep-types\.\w+\.js/);
    await page.goto(inject('typedSite') + exercisePath(exercise.id));
    const region = workbench(page);
    const editor = await editorOf(region);
    await type(editor, 'const a: string = 1;\n');
    await compose(page, 'replica', types.release);
    await expect.poll(() => linesOf(editor)).toEqual(['const a: string = 1;', 'replica']);
    // They were delayed, but not lost.
    await region.locator('.cm-lintRange-error').first().waitFor({ timeout: 20_000 });
    expect(await linesOf(editor)).toEqual(['const a: string = 1;', 'replica']);
  });

  it.each([
    ['adds a line', '// theirs\n', ['// theirs', 'const a = 1;', 'replica']],
    ['puts another text there', undefined, ['// all theirs', 'replica']],
  ])('when another tab %s meanwhile', async (_what, line, both) => {
    const page = await openPage(browser, exercisePath(exercise.id));
    const editor = await editorOf(workbench(page));
    const other = await page.context().newPage();
    await other.goto(site + exercisePath(exercise.id));
    const theirs = await editorOf(workbench(other));
    await type(editor, 'const a = 1;\n');
    await compose(page, 'replica', async () => {
      await expect.poll(() => linesOf(theirs)).toEqual(['const a = 1;', 'rep']);
      if (line === undefined) await type(theirs, '// all theirs\n');
      else {
        await theirs.press('ControlOrMeta+Home');
        await other.keyboard.insertText(line);
      }
      await workbench(page)
        .getByText(/edit(ed in| from) another tab/)
        .waitFor();
    });
    await expect.poll(() => linesOf(editor)).toEqual(both);
    await expect.poll(() => linesOf(theirs)).toEqual(both);
  });
});

describe('an editor', () => {
  it('keeps cursor, scroll position and undo history while another file is shown', async () => {
    const page = await openPage(browser, lessonPath(example.lesson));
    const region = exampleIn(page);
    const editor = await editorOf(region);
    const [first, second] = Object.keys(example.files).map((path) => path.replace(/^\//, ''));
    const show = (file: string) => region.getByRole('tab', { name: file }).click();
    const scrolled = () => region.locator('.cm-scroller').evaluate((scroller) => scroller.scrollTop);
    const cursorLine = () => region.locator('.cm-activeLine').innerText();

    const lines = Array.from({ length: 80 }, (_, index) => `// line ${index + 1}`);
    await type(editor, lines.join('\n'));
    for (let times = 0; times < 30; times++) await page.keyboard.press('ArrowUp');
    await page.keyboard.insertText(' here');
    const before = await scrolled();
    expect(before).toBeGreaterThan(0);

    await show(second!);
    await expect.poll(() => editor.getAttribute('aria-label')).toBe(second);
    await editor.focus();
    await page.keyboard.insertText('/* also here */');
    await show(first!);
    await expect.poll(cursorLine).toBe('// line 50 here');
    await expect.poll(scrolled).toBe(before);
    await editor.focus();
    // Elsewhere in the line, because edits at one place within half a second are undone together.
    await page.keyboard.press('Home');
    await page.keyboard.insertText('!');
    expect(await cursorLine()).toBe('!// line 50 here');
    await page.keyboard.press('ControlOrMeta+z');
    await page.keyboard.press('ControlOrMeta+z');
    expect(await cursorLine()).toBe('// line 50');

    await show(second!);
    await expect.poll(cursorLine).toContain('/* also here */');
    await editor.focus();
    await page.keyboard.press('ControlOrMeta+z');
    expect(await cursorLine()).not.toContain('/* also here */');
    await page.keyboard.press('ControlOrMeta+z');
    expect((await linesOf(editor))[0]).toBe(example.files[`/${second}`]!.split('\n')[0]);
  });

  it('saves on Ctrl+S, says so, and does not open the browser’s dialog', async () => {
    for (const path of [lessonPath(example.lesson), exercisePath(exercise.id)]) {
      const page = await openPage(browser, path);
      await page.evaluate(() =>
        addEventListener('keydown', (event) => {
          if (event.key === 's') document.body.dataset['prevented'] = String(event.defaultPrevented);
        }),
      );
      const region = path.startsWith('exercises/') ? workbench(page) : exampleIn(page);
      const editor = await editorOf(region);
      await type(editor, '// mine\n');
      await page.keyboard.press('ControlOrMeta+s');
      expect(await page.locator('body').getAttribute('data-prevented')).toBe('true');
      await region.getByText(/^Saved\./).waitFor();
      await page.keyboard.insertText('// more\n');
      await region.getByText(/^Saved\./).waitFor({ state: 'detached' });
    }
  });

  it('continues where the reader clicked and typed before it had loaded', async () => {
    const context = await browser.newContext({ viewport: { width: 1440, height: 1000 } });
    const page = await context.newPage();
    const script = await holdBack(page, /lockstep-editor\.\w+\.js/);
    await page.goto(site + lessonPath(example.lesson));
    await taken(page);
    const region = exampleIn(page);
    await region.scrollIntoViewIfNeeded();
    const [line] = Object.values(example.files)[0]!.split('\n');
    await region.getByText(line!.split(' ')[0]!, { exact: true }).first().click();
    await page.keyboard.press('Home');
    await page.keyboard.type('// n');
    await page.keyboard.press('Enter');
    await script.asked;
    await compose(page, 'replica', script.release);
    const editor = await editorOf(region);
    await expect.poll(() => editor.evaluate((element) => element === document.activeElement)).toBe(true);
    await page.keyboard.type(';');
    expect((await linesOf(editor)).slice(0, 2)).toEqual(['// n', `replica;${line}`]);
  });
});

it('without scripts, a sentence replaces the buttons to run and check', async () => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  for (const [path, region, button] of [
    [lessonPath(example.lesson), page.getByRole('region', { name: /^Live example: / }).first(), 'Run'],
    [exercisePath(exercise.id), workbench(page), 'Check'],
  ] as const) {
    await page.goto(site + path);
    expect(await region.locator('noscript').innerText()).toContain('Enable JavaScript');
    expect(await region.getByText(button, { exact: true }).isVisible()).toBe(false);
  }
});

describe('the editor of an exercise', () => {
  it('puts keys, new lines and long lines where an engineer expects them, in any script', async () => {
    const page = await openPage(browser, exercisePath(exercise.id));
    const editor = await editorOf(workbench(page));
    const press = async (...keys: string[]) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const text = async () => (await linesOf(editor)).join('\n').trimEnd();

    for (const comment of ['// שלום עולם', '// مرحبا']) {
      const line = `const fee = 5; ${comment}`;
      for (const [keys, expected] of [
        [['Control+Home', 'End', 'x'], `${line}x`],
        [['Control+End', 'ArrowLeft', 'Delete'], line.slice(0, -1)],
        [['Control+End', 'Home', 'x'], `x${line}`],
        [['Control+Home', 'Shift+End', 'Delete'], ''],
      ] as const) {
        await type(editor, line);
        await press(...keys);
        expect(await text(), keys.join()).toBe(expected);
      }
    }
    // A line that fills several rows ends where its row ends.
    const long = `// ${'שלום '.repeat(60)}`.trimEnd();
    await type(editor, long);
    await press('Control+Home', 'End', 'x');
    const at = (await text()).indexOf('x');
    expect(at).toBeGreaterThan(20);
    expect(at).toBeLessThan(long.length);

    await type(editor, '');
    await page.keyboard.type("switch (kind) {\ncase 'open':\nreturn 1;\ndefault:\nreturn 2;");
    expect(await text()).toBe("switch (kind) {\n  case 'open':\n    return 1;\n  default:\n    return 2;\n}");

    await type(editor, `{\n    call(${'value, '.repeat(30)});\n}`);
    const rows = await editor
      .locator('.cm-line')
      .nth(1)
      .evaluate((line) => {
        const words = document.createRange();
        words.selectNodeContents(line);
        const lefts = [...words.getClientRects()].filter(({ width }) => width > 0).map(({ left }) => left);
        return {
          first: line.getBoundingClientRect().left,
          least: Math.min(...lefts.slice(1)),
          height: line.clientHeight,
        };
      });
    expect(rows.height).toBeGreaterThan(30);
    // Four letters in a font of 13.5 px.
    expect(rows.least - rows.first).toBeGreaterThan(25);
    expect(await editor.evaluate((code) => getComputedStyle(code).colorScheme)).toBe('light');
  });
});
