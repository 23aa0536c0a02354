import type { Browser, Locator, Page } from 'playwright-core';
import { describe, expect, inject, it } from 'vitest';
import { readCatalogue, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readExamples } from '../course/examples.ts';
import { expectTidy, widths } from './axe.ts';
import { often, onePage, ownBrowser } from './browser.ts';
import { editorOf, openPage, press, type, workbench } from './learner.ts';
import { exercisePath, lessonPath } from './paths.ts';

const browser = await ownBrowser();
const site = inject('typedSite');

/** A live example without a task. Its first file imports from its second. */
const example = readExamples().find(({ files, task }) => !task && Object.keys(files).length === 2)!;
const [main, other] = Object.keys(example.files).map((path) => path.slice(1)) as [string, string];
const exercise = readCatalogue(root)[0]!.exercises[0]!;
const solution = readSolution(exercise.id, root);

interface Opened {
  readonly page: Page;
  readonly region: Locator;
  readonly editor: Locator;
}

const exampleIn = (page: Page) => page.getByRole('region', { name: `Live example: ${example.title}` });

const openLesson = (browser: Browser) => openPage(browser, site + lessonPath(example.lesson));

async function openExample(page?: Page): Promise<Opened> {
  page ??= await openLesson(browser);
  const region = exampleIn(page);
  return { page, region, editor: await editorOf(region) };
}

async function openExercise(): Promise<Opened> {
  const page = await openPage(browser, site + exercisePath(exercise.id));
  const region = workbench(page);
  return { page, region, editor: await editorOf(region) };
}

const squiggles = ({ region }: Opened) => region.locator('.cm-lintRange-error');
const said = ({ region }: Opened) => region.locator('.cm-liveLine').innerText();
const status = ({ region }: Opened) => region.getByRole('status').innerText();
const tooltip = ({ page }: Opened) => page.locator('.cm-tooltip');

/** Types code without errors, and waits until the type checker says so. */
async function rightCode(opened: Opened, code = 'const amount: number = 3;\nconsole.log(amount);\n') {
  await type(opened.editor, code);
  await expect.poll(() => opened.region.locator('.cm-liveLine').count()).toBe(1);
  await expect.poll(() => squiggles(opened).count()).toBe(0);
}

async function wrongCode(opened: Opened, code = 'const amount: number = 3;\nconst name: string = amount;\n') {
  await type(opened.editor, code);
  await squiggles(opened).first().waitFor();
}

describe('types in the editor', () => {
  it('are loaded only when the reader enters an editor, and then once for all editors', async () => {
    const context = await browser.newContext({ viewport: { width: 1440, height: 1000 } });
    const page = await context.newPage();
    const loaded: string[] = [];
    page.on('request', (request) => {
      if (/lockstep-(types|language)/.test(request.url())) loaded.push(request.url().split('/').at(-1)!);
    });
    await page.goto(site + lessonPath(example.lesson), { waitUntil: 'networkidle' });
    const first = await editorOf(exampleIn(page));
    const other = page.getByRole('region', { name: /^Live example: / }).last();
    const second = await editorOf(other);
    await page.waitForTimeout(1_500);
    expect(loaded).toEqual([]);
    await first.focus();
    const names = () => loaded.map((name) => name.replace(/\..*/, '')).sort();
    await expect.poll(names).toEqual(['lockstep-language', 'lockstep-language', 'lockstep-types']);
    expect(loaded.filter((name) => /^lockstep-language\.[0-9a-f]{10}\.js$/.test(name))).toHaveLength(1);
    await type(second, 'export const wrong: number = "1";\n');
    await other.locator('.cm-lintRange-error').waitFor();
    expect(loaded).toHaveLength(3);
  });

  it('are loaded when the pointer moves over an editor', async () => {
    const opened = await openExample();
    const loaded = opened.page.waitForRequest(/language\/lockstep-language/);
    await opened.editor.hover();
    await loaded;
  });

  it('never delay typing', async () => {
    const opened = await openExample();
    const { page, region, editor } = opened;
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route(/language\/lockstep-language/, async (route) => {
      await held;
      await route.continue();
    });
    await type(editor, '');
    await page.keyboard.type('const n: string = 1; console.log("typed", n);');
    await expect.poll(() => region.getByRole('log').innerText()).toContain('typed 1');
    expect(await editor.innerText()).toContain('const n: string = 1; console.log("typed", n);');
    expect(await squiggles(opened).count()).toBe(0);
    await page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toBe('The types are still being checked.');
    release();
    await squiggles(opened).first().waitFor();
    expect(await squiggles(opened).allInnerTexts()).toEqual(['n']);
  });

  it('say so when they cannot be loaded, affect nothing else, and try again', async () => {
    const opened = await openExample();
    const { page, region, editor } = opened;
    await page.route(/language\/lockstep-language/, (route) => route.abort());
    await type(editor, 'const n: string = 1; console.log("runs", n);');
    await expect
      .poll(() => status(opened))
      .toContain('The types were not checked. The type checker couldn’t be loaded.');
    await expect.poll(() => region.getByRole('log').innerText()).toContain('runs 1');
    await page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toMatch(/^The types were not checked\. /);
    await page.unroute(/language\/lockstep-language/);
    await wrongCode(opened);
    await expect.poll(() => status(opened)).toMatch(/1 type error on line 2/);
  });
});

describe('types in the same editor', () => {
  const shared = onePage(openLesson);

  /** The example as the lesson shows it, whatever an earlier test has typed. */
  async function reopen(): Promise<Opened> {
    const opened = await openExample(shared());
    await opened.region.getByRole('tab', { name: main }).click();
    await press(opened.region, 'Reset');
    return opened;
  }

  it(
    'show an error before anything runs: underlined, its line marked, and in words beside the console',
    often,
    async () => {
      const opened = await reopen();
      await opened.region.getByRole('checkbox', { name: 'Run as I type' }).uncheck();
      await wrongCode(
        opened,
        'const amount: number = 3;\nconst name: string = amount;\nconsole.log("ran");\n',
      );
      await expect
        .poll(() => status(opened))
        .toContain(`1 type error on line 2 of ${main}: Type 'number' is not assignable to type 'string'.`);
      expect(await squiggles(opened).allInnerTexts()).toEqual(['name']);
      expect(await opened.region.locator('.cm-problemLine').innerText()).toBe('2');
      expect(await opened.region.getByRole('log').innerText()).not.toContain('ran');

      await opened.region.getByRole('button', { name: 'Run', exact: true }).click();
      await expect
        .poll(() => status(opened))
        .toMatch(/Finished in .* ms\. It ran, but has 1 type error on line 2/);
      expect(await opened.region.getByRole('log').innerText()).toContain('ran');

      await rightCode(opened);
      await expect.poll(() => status(opened)).not.toContain('type error');
      await opened.region.getByRole('checkbox', { name: 'Run as I type' }).check();
    },
  );

  it('lead from the message to the line, even in a file that is not shown', async () => {
    const opened = await reopen();
    await opened.region.getByRole('tab', { name: other }).click();
    await type(await editorOf(opened.region), 'export const accounts = 1;\n');
    const line = example.files[`/${main}`]!.split('\n').findIndex((text) => text.includes(`./${other}`)) + 1;
    await expect.poll(() => status(opened)).toContain(`type errors, the first on line ${line} of ${main}`);
    await opened.region.getByRole('button', { name: `line ${line} of ${main}` }).click();
    await expect
      .poll(() => opened.region.getByRole('tab', { name: main }).getAttribute('aria-selected'))
      .toBe('true');
  });

  it('change when a hidden file is reset', async () => {
    const opened = await reopen();
    const { region } = opened;
    await wrongCode(opened);
    await region.getByRole('tab', { name: other }).click();
    await expect.poll(() => status(opened)).toContain(`type error on line 2 of ${main}`);
    await press(region, 'Reset');
    await expect.poll(() => status(opened)).not.toContain('type error');
  });

  it('are reached with F8 and Shift+F8, which announce line and message, and listed with Ctrl+Shift+M', async () => {
    const opened = await reopen();
    const { page } = opened;
    await wrongCode(opened, 'const a: string = 1;\n\nconst b: number = "2";\n');
    await expect.poll(() => said(opened)).toBe('2 type errors. Press F8 to go to the next one.');
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toBe("Line 1: Type 'number' is not assignable to type 'string'.");
    await page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toBe("Line 3: Type 'string' is not assignable to type 'number'.");
    expect(await tooltip(opened).innerText()).toContain("Type 'string' is not assignable to type 'number'.");
    await page.keyboard.press('Escape');
    expect(await tooltip(opened).count()).toBe(0);
    await page.keyboard.press('Shift+F8');
    await expect.poll(() => said(opened)).toBe("Line 1: Type 'number' is not assignable to type 'string'.");

    await page.keyboard.press('ControlOrMeta+Shift+KeyM');
    const list = opened.region.getByRole('listbox', { name: 'Problems' });
    await expect.poll(() => list.getByRole('option').count()).toBe(2);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.insertText('c');
    expect(await opened.editor.innerText()).toContain('const c: number = "2";');

    await rightCode(opened);
    await page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toBe('No type errors.');
  });

  it('show a type under the pointer, and at the cursor on F2', async () => {
    const opened = await reopen();
    const { page } = opened;
    const type = async () => (await tooltip(opened).allInnerTexts()).map((text) => text.replace(/\s+/g, ' '));
    await rightCode(opened, '/** In cents. */\nconst total = [1, 2].map((n) => n * 100);\ntotal;\n');
    await opened.region.locator('.cm-line').nth(2).getByText('total').hover();
    await expect.poll(type).toEqual(['const total: number[] In cents.']);
    await page.mouse.move(5, 5);
    await expect.poll(() => tooltip(opened).count()).toBe(0);

    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('ArrowDown');
    for (let presses = 0; presses < 8; presses++) await page.keyboard.press('ArrowRight');
    await page.keyboard.press('F2');
    await expect.poll(type).toEqual(['const total: number[] In cents.']);
    expect(await said(opened)).toBe('const total: number[] In cents.');
    await page.keyboard.press('Escape');
    await expect.poll(() => tooltip(opened).count()).toBe(0);
  });

  it('complete: Tab takes the first offer, Enter remains a new line; on request, both take it', async () => {
    const opened = await reopen();
    const { page, editor } = opened;
    const offers = () => page.locator('.cm-tooltip-autocomplete').getByRole('option').allInnerTexts();
    const text = async () => (await editor.locator('.cm-line').allInnerTexts()).map((line) => line.trim());
    await rightCode(opened, '');

    await page.keyboard.type('"a".padS');
    await expect
      .poll(async () => (await offers()).map((offer) => offer.split('\n')[0]))
      .toEqual(['padStart']);
    await page.keyboard.press('Tab');
    expect(await text()).toEqual(['"a".padStart']);

    await rightCode(opened, '');
    await page.keyboard.type('"a".padE');
    await expect.poll(async () => (await offers()).length).toBe(1);
    await page.keyboard.press('Enter');
    expect(await text()).toEqual(['"a".padE', '']);

    await rightCode(opened, "import { seededRandom } from '#course/sim';\nseededRandom(1).");
    await page.keyboard.press('Control+Space');
    await expect.poll(async () => (await offers()).length).toBeGreaterThan(1);
    await expect.poll(() => page.locator('.cm-completionInfo').innerText()).toContain('chance');
    await page.keyboard.press('Enter');
    await expect
      .poll(text)
      .toEqual(["import { seededRandom } from '#course/sim';", 'seededRandom(1).chance']);

    await page.keyboard.press('Control+Space');
    await page.keyboard.press('Escape');
    await expect.poll(async () => (await offers()).length).toBe(0);
  });

  it('go to a definition, with F12 and with Ctrl and a click, in this file and in the other', async () => {
    const opened = await reopen();
    const { page, region } = opened;
    const shown = () => region.getByRole('tab', { selected: true }).innerText();
    const cursorLine = () => region.locator('.cm-activeLine').innerText();
    await region.getByRole('tab', { name: other }).click();
    await type(
      await editorOf(region),
      'export const accounts = new Map<string, number>();\n\nexport function withdraw(account: string, cents: number) {\n  accounts.set(account, cents);\n}\n',
    );
    await region.getByRole('tab', { name: main }).click();
    await wrongCode(
      opened,
      `import { withdraw } from './${other}';\nconst a = 1;\nwithdraw('ana', a);\n[a].map;\na.b;\n`,
    );

    await region.locator('.cm-line').nth(2).getByText('a', { exact: false }).last().click();
    await region.locator('.cm-line').nth(2).getByText('withdraw').click();
    await page.keyboard.press('F12');
    await expect.poll(shown).toBe(other);
    await expect.poll(cursorLine).toBe('export function withdraw(account: string, cents: number) {');
    await page.keyboard.insertText('/**/');
    expect(await cursorLine()).toBe('export function /**/withdraw(account: string, cents: number) {');

    await region.getByRole('tab', { name: main }).click();
    await squiggles(opened).first().waitFor();
    await region
      .locator('.cm-line')
      .nth(3)
      .getByText('map')
      .click({ modifiers: ['ControlOrMeta'] });
    await expect.poll(() => said(opened)).toBe('This name is declared outside these files.');
    await region
      .locator('.cm-line')
      .nth(0)
      .getByText('withdraw')
      .click({ modifiers: ['ControlOrMeta'] });
    await expect.poll(shown).toBe(other);

    await region
      .locator('.cm-line')
      .nth(3)
      .getByText('accounts')
      .click({ modifiers: ['ControlOrMeta'] });
    await expect.poll(cursorLine).toBe('export const accounts = new Map<string, number>();');
  });

  it('work without the network once they are loaded', async () => {
    const opened = await reopen();
    await rightCode(opened);
    await opened.page.context().setOffline(true);
    await wrongCode(opened);
    await opened.page.keyboard.press('F8');
    await expect.poll(() => said(opened)).toMatch(/^Line 2: /);
    await opened.page.context().setOffline(false);
  });

  it('do not change the name of an editor, which is that of its file', async () => {
    const opened = await reopen();
    await wrongCode(opened);
    expect(await opened.region.getByRole('textbox', { name: main, exact: true }).count()).toBe(1);
    expect(await opened.region.getByRole('textbox').count()).toBe(1);
  });
});

describe('a type error in an exercise', () => {
  it('fails it with its line and message, while every test keeps its state', async () => {
    const opened = await openExercise();
    const { region, editor } = opened;
    const results = region.getByRole('region', { name: 'Results' });
    const lines = solution.trimEnd().split('\n').length;
    await type(editor, `${solution.trimEnd()}\nexport const spare: number = 'one';\n`);
    await region.getByRole('button', { name: 'Check' }).click();
    await expect
      .poll(() => status(opened))
      .toMatch(new RegExp(`^The file has a type error on line ${lines + 1}\\. All \\d+ tests pass\\.$`));
    await expect.poll(() => results.innerText()).toContain(`Line ${lines + 1} has a type error.`);
    expect(await results.innerText()).toContain("Type 'string' is not assignable to type 'number'.");
    expect(await results.getByRole('listitem', { name: /^(failed|to do)/ }).count()).toBe(0);

    await type(editor, solution);
    await region.getByRole('button', { name: 'Check' }).click();
    await expect.poll(() => status(opened)).toMatch(/^Solved/);
  });

  it('is added to the verdict later if the types load late; the tests do not wait', async () => {
    const opened = await openExercise();
    const { page, region, editor } = opened;
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    await page.route(/language\/lockstep-language/, async (route) => {
      await held;
      await route.continue();
    });
    await type(editor, `${solution}export const spare: number = 'one';\n`);
    await region.getByRole('button', { name: 'Check' }).click();
    await expect.poll(() => status(opened)).toMatch(/^Solved/);
    release();
    await expect.poll(() => status(opened)).toMatch(/^The file has a type error on line/);
  });

  it('is not searched for in an untouched stub', async () => {
    const opened = await openExercise();
    const { page, region } = opened;
    const loaded: string[] = [];
    page.on('request', (request) => loaded.push(request.url()));
    await region.getByRole('button', { name: 'Check' }).focus();
    await page.keyboard.press('Enter');
    await expect.poll(() => status(opened)).toMatch(/still to do/);
    await page.waitForTimeout(500);
    expect(loaded.filter((url) => /lockstep-(types|language)/.test(url))).toEqual([]);
  });
});

describe('the output of the type checker', () => {
  it.each(widths)('is accessible and stays within the page, at %i px', async (width) => {
    const context = await browser.newContext({ viewport: { width, height: 844 }, reducedMotion: 'reduce' });
    const page = await context.newPage();
    await page.goto(site + lessonPath(example.lesson), { waitUntil: 'load' });
    const region = exampleIn(page);
    const opened: Opened = { page, region, editor: await editorOf(region) };
    await wrongCode(opened, 'const amount: number = 3;\nconst name: string = amount;\n[amount].m');
    await page.keyboard.press('Control+Space');
    await page.locator('.cm-completionInfo').waitFor();
    await expectTidy(page, 'html', 'a completion');
    await page.keyboard.press('Escape');
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('F8');
    await tooltip(opened).waitFor();
    await expectTidy(page, 'html', 'a problem');
    await page.keyboard.press('F2');
    await page.locator('.cm-type').waitFor();
    await expectTidy(page, 'html', 'a type');
    await page.keyboard.press('ControlOrMeta+Shift+KeyM');
    await region.getByRole('listbox', { name: 'Problems' }).waitFor();
    await expectTidy(page, 'html', 'the list');
  });

  it('is available to touch, too', async () => {
    const context = await browser.newContext({
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      isMobile: true,
    });
    const page = await context.newPage();
    await page.goto(site + lessonPath(example.lesson), { waitUntil: 'load' });
    const region = exampleIn(page);
    const opened: Opened = { page, region, editor: await editorOf(region) };
    await opened.editor.tap();
    await wrongCode(opened);
    await squiggles(opened).first().tap();
    await expect
      .poll(() => tooltip(opened).allInnerTexts())
      .toEqual([expect.stringContaining("Type 'number' is not assignable to type 'string'.")]);
  });
});
