import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { stageHash } from '../../src/features/exercise/run-link.ts';
import { ownBrowser } from './browser.ts';
import { editorOf, openPage, press, type, workbench } from './learner.ts';
import { exercisePath } from './paths.ts';

/** A link brings a stranger's code. Whatever that sends to the page, the learner can read it, get rid of it, and keep all other work. */
const browser = await ownBrowser();
const id = 'total-ordering/quorum-commit';

/**
 * An answer that prints a trace. Its fields are right when the worker reads them, and something else when they are copied to the page. So only the
 * page can refuse them.
 */
const printing = (field: string, evil: string) => `${readSolution(id, root)}
{
  let reads = 0;
  const trace = { version: 1, seed: 1, nodes: ['a'], clients: [], script: [], events: [], omitted: 0 };
  const get = () => (reads++ ? ${evil} : (({ nodes: ['a'], seed: 1 }) as any)['${field}'] ?? []);
  console.log(Object.defineProperty(trace, '${field}', { enumerable: true, get }));
}`;
const answers = [
  ['no script', printing('script', 'null')],
  ['300,000 nodes', printing('nodes', 'Array.from({ length: 3e5 }, (_, nth) => `n${nth}`)')],
  ['an object as a name', printing('nodes', "['a', { x: 1 }]")],
  ['a number in place of clients', printing('clients', '7')],
  ['a seed that is none', printing('seed', 'NaN')],
  ['an event of an unknown kind', printing('judgement', 'new Map()')],
] as const;

const run = (page: Page) => page.getByRole('region', { name: 'Test result' });
const linkTo = (code: string) => stageHash({ answers: { [id]: code } });
/** Whether the main thread answers. */
const isAwake = (page: Page) => page.evaluate(() => true);

it('says in a sentence that a run makes no sense, and leaves everything else working, also on later visits', async () => {
  const page = await openPage(browser, exercisePath(id));
  const editor = await editorOf(workbench(page));
  await type(editor, '// my own work');
  for (const [what, code] of answers) {
    await page.evaluate((hash) => (location.hash = hash), await linkTo(code));
    await expect
      .poll(() => run(page).innerText(), { message: what })
      .toContain('The program interfered with the code runner');
    expect(await isAwake(page)).toBe(true);
    expect(await editor.innerText()).toContain('my own work');
    await page.getByRole('button', { name: 'Back to my code' }).click();
    await expect.poll(() => run(page).innerText()).not.toContain('There’s no run to show.');
  }

  await page.evaluate((hash) => (location.hash = hash), await linkTo(answers[0][1]));
  const theirs = page.getByRole('region', { name: 'The code in this link' });
  // The reader sees what was written, before it is theirs.
  await theirs.getByText('let reads = 0;').waitFor();
  expect(await theirs.innerText()).toContain('You can restore your version from History.');
  await theirs.getByRole('button', { name: 'Replace my code and fix this' }).click();
  await expect.poll(() => editor.innerText()).toContain('reads');

  for (const visit of ['first', 'second']) {
    await page.goto(new URL('progress/', page.url().replace(/exercises.*/, '')).href);
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export progress' }).click();
    expect((await saved).suggestedFilename(), visit).toMatch(/^lockstep-progress/);
    await page.goBack();
    await expect.poll(() => run(page).innerText()).toContain('There’s no run to show.');
    expect(await (await editorOf(workbench(page))).innerText()).toContain('reads');
  }
  await press(workbench(page), 'History');
  await page.getByRole('list', { name: 'Versions, newest first' }).getByRole('button').first().waitFor();
  await press(workbench(page), 'Close');
  await press(workbench(page), 'Reset');
  await expect.poll(async () => (await editorOf(workbench(page))).innerText()).toContain('unfinished');
  await run(page).getByRole('slider', { name: 'Time' }).waitFor();
});

const telling = (fields: string, events = '') => `${readSolution(id, root)}
import { tell } from '#course/page';
const numbers = (length: number, first: number) => Array.from({ length }, (_, index) => first + index);
const trace = { version: 1, seed: 1, nodes: ['a'], clients: [], script: [], omitted: 0, events: [${events}] };
const send = () => tell({ judgement: { kind: 'broken', sentence: 'Forged.' }, lent: [], trace, ${fields} });
send();`;

it.each([
  [
    'two long arrays',
    telling("wrong: { name: 'f', result: numbers(6e4, 0), expected: numbers(6e4, 1e6) }"),
    'too large',
  ],
  [
    'two arrays within the limit',
    `${telling("wrong: { name: 'f', result: numbers(2e4, 0), expected: numbers(2e4, 1e6) }")} throw 1;`,
    'Forged.',
  ],
  [
    'a long sentence',
    `${telling("judgement: { kind: 'broken', sentence: 'a`'.repeat(2e6) }")} throw 1;`,
    'aaaa',
  ],
  ['a flood of results', `${telling('')} for (;;) send();`, 'Forged.'],
  ['a flood of console.clear()', "(0, eval)('for (;;) console.clear()');", 'There’s no run to show.'],
])('stays responsive when a link sends %s', async (_, code, shown) => {
  const page = await openPage(browser, exercisePath(id) + (await linkTo(code)));
  await expect.poll(() => run(page).innerText()).toContain(shown);
  await page.getByRole('button', { name: 'Back to my code' }).click();
  await expect.poll(() => run(page).innerText()).not.toContain(shown);
});

it("doesn't run code automatically after a visit whose run never finished", async () => {
  const crashed = await openPage(browser, exercisePath(id));
  const address = crashed.url();
  await crashed.evaluate((hash) => (location.hash = hash), await linkTo('setInterval(() => {}, 100);'));
  await crashed.getByRole('region', { name: 'The code in this link' }).waitFor();
  await crashed.waitForFunction(() =>
    Object.keys(localStorage).some((key) => key.startsWith('lockstep-running')),
  );
  // A tab that is killed leaves its storage as it is at this moment.
  const context = await browser.newContext({ storageState: await crashed.context().storageState() });
  await crashed.close();

  const page = await context.newPage();
  await page.goto(address);
  await page.reload();
  const resume = page.getByRole('button', { name: 'Run the code' });
  await resume.waitFor();
  await editorOf(workbench(page));
  const time = run(page).getByRole('slider', { name: 'Time' });
  expect(await time.count()).toBe(0);
  await resume.click();
  await time.waitFor();
  await context.close();
});
