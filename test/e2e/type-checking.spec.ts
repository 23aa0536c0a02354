import type { Locator, Page } from '@playwright/test';
import { readCatalogue, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readExamples } from '../../src/features/cli/lesson-examples.ts';
import { expectAccessibleLayout, widths } from './support/accessibility.ts';
import {
  clickToolbar,
  holdRequests,
  loadEditor,
  openExercise,
  pressKeys,
  recordRequests,
  replaceCode,
  submit,
  waitForIdle,
} from './support/actions.ts';
import { expect, phone, rendered, smoke, test, withTypeChecker } from './support/fixtures.ts';
import {
  button,
  codeEditor,
  consoleOutput,
  liveExample,
  results,
  typeErrors,
  verdict,
} from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

test.use(withTypeChecker);

/** A live example without a task. Its first file imports from its second. */
const example = readExamples().find(({ files, task }) => !task && Object.keys(files).length === 2)!;
const [mainFile, otherFile] = Object.keys(example.files).map((path) => path.slice(1)) as [string, string];
const { id } = readCatalogue(repoRoot)[0]!.exercises[0]!;

const workerScript = /language\/lockstep-language/;
const typeCheckerFiles = /lockstep-(types|language)/;
const invalidCode = 'const amount: number = 3;\nconst name: string = amount;\n';
const message = "Type 'number' is not assignable to type 'string'.";

const status = (region: Locator) => region.getByRole('status');
/** What the editor last announced to screen readers. */
const announcement = (region: Locator) => region.locator('.cm-liveLine');
const tooltip = (page: Page) => page.locator('.cm-tooltip');
const line = (region: Locator, number: number) => region.locator('.cm-line').nth(number - 1);

async function openExample(page: Page) {
  await page.goto(lessonPath(example.lesson));
  const region = liveExample(page, example.title);
  return { region, editor: await loadEditor(region) };
}

async function enterInvalidCode(region: Locator, code = invalidCode) {
  await replaceCode(codeEditor(region), code);
  await expect(typeErrors(region).first()).toBeVisible();
}

async function enterValidCode(region: Locator, code: string) {
  await replaceCode(codeEditor(region), code);
  await expect(typeErrors(region)).toHaveCount(0);
}

test('types are checked during the pause in typing, and underlined after it', async ({ page }) => {
  await page.clock.install({ time: 0 });
  const { region } = await openExample(page);
  await enterInvalidCode(region);
  const worker = page.workers().find((each) => workerScript.test(each.url()))!;
  const requests = await worker.evaluateHandle(() => {
    const requests: string[] = [];
    addEventListener(
      'message',
      ({ data }) => JSON.stringify(data).includes('early:') && requests.push(data.method),
    );
    return requests;
  });
  await page.clock.pauseAt(3_600_000);
  await page.keyboard.insertText('const early: string = 1;');
  await expect.poll(() => requests.jsonValue()).toEqual(['diagnose']);
  await expect(typeErrors(region)).toHaveCount(1);
  await page.clock.runFor(100);
  await expect(typeErrors(region)).toHaveCount(2);
  expect(await requests.jsonValue()).toEqual(['diagnose']);
});

test('the type checker loads when the pointer enters an editor, and once for all editors', async ({
  page,
  context,
}) => {
  const requests = recordRequests(page, typeCheckerFiles);
  const { editor } = await openExample(page);
  const last = page.getByRole('region', { name: /^Live example: / }).last();
  await loadEditor(last);
  await waitForIdle(page);
  expect(requests).toEqual([]);
  await editor.hover();
  // The editor extension, the worker and its declarations.
  await expect.poll(() => requests).toHaveLength(3);
  expect(requests, 'the worker’s URL has a content hash').toContainEqual(
    expect.stringMatching(/\/language\/lockstep-language\.[0-9a-f]{10}\.js$/),
  );
  await enterInvalidCode(last);
  expect(requests).toHaveLength(3);

  await context.setOffline(true);
  await enterInvalidCode(last, 'const offline: string = 1;\n');
  await expect(typeErrors(last)).toHaveText(['offline']);
});

test('code runs if the type checker fails to load or is still loading', async ({ page }) => {
  await page.route(workerScript, (route) => route.abort());
  const { region, editor } = await openExample(page);
  // The focus alone starts the download, for readers without a pointer.
  await Promise.all([page.waitForRequest(typeCheckerFiles), editor.focus()]);
  await replaceCode(editor, 'const n: string = 1; console.log("failed", n);');
  await expect(status(region)).toContainText(
    'The types were not checked. The type checker couldn’t be loaded.',
  );
  await expect(consoleOutput(region)).toContainText('failed 1');
  await page.keyboard.press('F8');
  await expect(announcement(region)).toHaveText(/^The types were not checked\. /);
  await page.unroute(workerScript);
  await enterInvalidCode(region);
  await expect(status(region)).toContainText('1 type error on line 2');

  const release = await holdRequests(page, workerScript);
  await openExample(page);
  await replaceCode(editor, 'const n: string = 1; console.log("loading", n);');
  await expect(consoleOutput(region)).toContainText('loading 1');
  await page.keyboard.press('F8');
  await expect(announcement(region)).toHaveText('The types are still being checked.');
  release();
  await expect(typeErrors(region)).toHaveText(['n']);
});

test('a type error is underlined and described, in whichever file it is', smoke, async ({ page }) => {
  const { region, editor } = await openExample(page);
  const tab = (name: string) => region.getByRole('tab', { name });
  await region.getByRole('checkbox', { name: 'Run as I type' }).uncheck();
  await enterInvalidCode(region, `${invalidCode}console.log("has run");\n`);
  await expect(status(region)).toContainText(`1 type error on line 2 of ${mainFile}: ${message}`);
  await expect(typeErrors(region)).toHaveText(['name']);
  await expect(region.locator('.cm-problemLine')).toHaveText('2');
  await expect(region.getByRole('textbox')).toHaveAccessibleName(mainFile);
  await expect(consoleOutput(region)).not.toContainText('has run');
  await button(region, 'Run').click();
  await expect(status(region)).toContainText(
    /Finished in .* ms\. .* the original.*\. It ran, but has 1 type error on line 2/,
  );
  await expect(consoleOutput(region)).toContainText('has run');

  await tab(otherFile).click();
  await expect(status(region)).toContainText(`type error on line 2 of ${mainFile}`);
  await clickToolbar(region, 'Reset');
  await expect(status(region)).not.toContainText('type error');

  await tab(otherFile).click();
  await expect(editor).toHaveAccessibleName(otherFile);
  await replaceCode(editor, 'export const unrelated = 1;\n');
  const lines = example.files[`/${mainFile}`]!.split('\n');
  const importLine = lines.findIndex((text) => text.includes(`./${otherFile}`)) + 1;
  await region.getByRole('button', { name: `line ${importLine} of ${mainFile}` }).click();
  await expect(tab(mainFile)).toHaveAttribute('aria-selected', 'true');
});

test('the editor navigates errors, shows types, completes and goes to definitions', async ({ page }) => {
  const { region, editor } = await openExample(page);

  await test.step('F8, Shift+F8 and the list of problems', async () => {
    await enterInvalidCode(region, 'const a: string = 1;\n\nconst b: number = "2";\n');
    await expect(announcement(region)).toHaveText('2 type errors. Press F8 to go to the next one.');
    await pressKeys(page, 'ControlOrMeta+Home', 'F8');
    await expect(announcement(region)).toHaveText(`Line 1: ${message}`);
    await pressKeys(page, 'F8');
    await expect(announcement(region)).toHaveText(
      "Line 3: Type 'string' is not assignable to type 'number'.",
    );
    await expect(tooltip(page)).toContainText("Type 'string' is not assignable");
    await pressKeys(page, 'Escape');
    await expect(tooltip(page)).toHaveCount(0);
    await pressKeys(page, 'Shift+F8');
    await expect(announcement(region)).toHaveText(`Line 1: ${message}`);
    await pressKeys(page, 'ControlOrMeta+Shift+KeyM');
    await expect(region.getByRole('listbox', { name: 'Problems' }).getByRole('option')).toHaveCount(2);
    const list = (await region.getByRole('listbox', { name: 'Problems' }).boundingBox())!;
    expect(list.y + list.height).toBeLessThan((await button(region, 'Run').boundingBox())!.y);
    await expect(region.locator('[data-more]')).toHaveCount(0);
    await pressKeys(page, 'ArrowDown', 'Enter', 'c');
    await expect(editor).toContainText('const c: number = "2";');
  });

  await test.step('the type under the pointer, and at the cursor with F2', async () => {
    await enterValidCode(region, '/** In cents. */\nconst total = [1, 2].map((n) => n * 100);\ntotal;\n');
    // This announcement is delayed, and would otherwise replace a later one.
    await expect(announcement(region)).toHaveText('No type errors.');
    await expect(async () => {
      await pressKeys(page, 'F8');
      expect(await announcement(region).textContent()).toBe('No type errors.');
    }).toPass();
    const description = 'const total: number[] In cents.';
    await line(region, 3).getByText('total').hover();
    await expect(tooltip(page)).toHaveText(description, rendered);
    await page.mouse.move(5, 5);
    await expect(tooltip(page)).toHaveCount(0);
    await pressKeys(page, 'ControlOrMeta+End', 'ArrowUp', 'ArrowRight', 'F2');
    await expect(tooltip(page)).toHaveText(description, rendered);
    await expect(announcement(region)).toHaveText(description);
    await pressKeys(page, 'Escape');
    await expect(tooltip(page)).toHaveCount(0);
  });

  await test.step('Tab accepts a completion, and Enter only one that was requested', async () => {
    const completions = page.locator('.cm-tooltip-autocomplete').getByRole('option');
    for (const [key, lines] of [
      ['Tab', ['"a".padStart']],
      ['Enter', ['"a".padS', '']],
    ] as const) {
      await replaceCode(editor, '');
      await page.keyboard.type('"a".padS');
      await expect(completions).toHaveText([/^padStart/]);
      await pressKeys(page, key);
      await expect(editor.locator('.cm-line')).toHaveText([...lines]);
    }
    await replaceCode(editor, "import { seededRandom } from '#course/sim';\nseededRandom(1).");
    await pressKeys(page, 'Control+Space');
    await expect(page.locator('.cm-completionInfo')).toContainText('chance');
    await pressKeys(page, 'Enter');
    await expect(line(region, 2)).toHaveText('seededRandom(1).chance');
    await pressKeys(page, 'Control+Space');
    await expect(completions.first()).toBeVisible();
    await pressKeys(page, 'Escape');
    await expect(completions).toHaveCount(0);
  });

  await test.step('F12 and Ctrl+click', async () => {
    const activeLine = region.locator('.cm-activeLine');
    const showFile = async (name: string) => {
      await region.getByRole('tab', { name }).click();
      await expect(editor).toHaveAccessibleName(name);
    };
    const ctrlClick = (number: number, text: string) =>
      line(region, number)
        .getByText(text)
        .click({ modifiers: ['ControlOrMeta'] });
    await showFile(otherFile);
    await replaceCode(
      editor,
      'const accounts = new Set<string>();\nexport function open(name: string) {\n  accounts.add(name);\n}\n',
    );
    await showFile(mainFile);
    await enterInvalidCode(
      region,
      `import { open } from './${otherFile}';\nopen('ana');\n[1].map;\nmissing;\n`,
    );
    await expect(typeErrors(region)).toHaveText(['missing']);
    await line(region, 2).getByText('open').click();
    await pressKeys(page, 'F12');
    await expect(editor).toHaveAccessibleName(otherFile);
    await expect(activeLine).toHaveText('export function open(name: string) {');
    await page.keyboard.insertText('/**/');
    await expect(activeLine).toHaveText('export function /**/open(name: string) {');

    await showFile(mainFile);
    await expect(typeErrors(region)).toHaveText(['missing']);
    await ctrlClick(3, 'map');
    await expect(announcement(region)).toHaveText('This name is declared outside these files.');
    await ctrlClick(1, 'open');
    await expect(editor).toHaveAccessibleName(otherFile);
    await ctrlClick(3, 'accounts');
    await expect(activeLine).toHaveText('const accounts = new Set<string>();');
  });
});

test('a type error is only a warning, and a verdict doesn’t wait for the type checker', async ({ page }) => {
  const solution = readReferenceSolution(id, repoRoot).trimEnd();
  const typeError = 'export const spare: string = 1;\n';
  const warning = page.getByRole('note', { name: 'Type warning' });
  const release = await holdRequests(page, workerScript);
  await openExercise(page, id);
  await submit(page, `${solution}\n${typeError}`);
  await expect(verdict(page)).toHaveText(/^Solved/);
  release();
  await expect(warning).toHaveText(
    `Warning: 1 type error on line ${solution.split('\n').length + 1}: ${message}`,
  );
  await expect(verdict(page)).toHaveText(/^Solved/);
  await page.reload();
  await expect(verdict(page)).toHaveText(/^Solved/);

  await test.step('it doesn’t hide a failure', async () => {
    await submit(page, `${readBuggySolutions(id, repoRoot)[0]!.text}\n${typeError}`);
    await expect(warning).toContainText(message);
    await expect(verdict(page)).toHaveText(/^\d+ of \d+ tests pass\. \d+ failed/);
    await expect(results(page)).not.toContainText('type error');
  });

  await test.step('a syntax error still fails', async () => {
    await submit(page, `${solution}\nconst = 1;\n`);
    await expect(verdict(page)).toContainText('does not compile');
    await expect(warning).toBeHidden();
  });

  await submit(page, solution);
  await expect(verdict(page)).toHaveText(/^Solved/);
  await expect(warning).toBeHidden();
});

for (const width of widths)
  test.describe(`at ${width} px`, () => {
    const isPhone = width === phone.viewport.width;
    test.use(isPhone ? phone : {});

    test('tooltips and the list of problems are accessible', async ({ page }) => {
      const { region } = await openExample(page);
      const expectAccessible = (label: string) =>
        expectAccessibleLayout(page, ':is(.cm-editor, .cm-tooltip, .cm-panels)', label);
      await enterInvalidCode(region, `${invalidCode}[amount].m`);
      await pressKeys(page, 'Control+Space');
      await expect(page.locator('.cm-completionInfo')).toBeVisible();
      await expectAccessible('a completion');
      await pressKeys(page, 'Escape', 'ControlOrMeta+Home');
      if (isPhone) await typeErrors(region).first().tap();
      else await pressKeys(page, 'F8');
      await expect(tooltip(page).first()).toContainText(message);
      await expectAccessible('an error');
      await pressKeys(page, 'F2');
      await expect(page.locator('.cm-type').first()).toBeVisible();
      await expectAccessible('a type');
      await pressKeys(page, 'ControlOrMeta+Shift+KeyM');
      await expect(region.getByRole('listbox', { name: 'Problems' })).toBeVisible();
      await expectAccessible('the list of problems');
    });
  });
