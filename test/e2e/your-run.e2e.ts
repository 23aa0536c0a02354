import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { partsOf, readSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { concludeVerdict } from '../../src/grading/verdict/verdict.ts';
import { bankExercise } from '../../src/features/exercise/bank-run.ts';
import { journalPrefix } from '../../src/features/progress/versioned-store.ts';
import { often, ownBrowser } from './browser.ts';
import { openPage } from './learner.ts';

const browser = await ownBrowser();

/** What the page has stored once all of this is solved. */
const solved = Object.fromEntries(
  [bankExercise, ...partsOf(bankExercise, root)].flatMap((id) => {
    const files = { [`/${id.split('/')[1]}.ts`]: readSolution(id, root) };
    const verdict = concludeVerdict(id, [{ name: 'works', state: 'passed' }]);
    return [
      [`${journalPrefix}exercise:${id}@1-test`, JSON.stringify({ what: 'solved', at: 1, files })],
      [`${journalPrefix}verdict:${id}@1-test`, JSON.stringify({ verdict, at: 1 })],
    ];
  }),
);

it(
  'tells the storm over the learner’s own bank, and saves it as a file that needs nothing else',
  often,
  async () => {
    const page = await openPage(browser, 'your-run/#storm-17');
    const statement = page.getByRole('article');
    await expect
      .poll(() => statement.getByRole('heading', { level: 1 }).innerText())
      .toMatch(/^The reference bank/);
    await page.evaluate((solved) => Object.assign(localStorage, solved), solved);
    await page.reload();
    await expect.poll(() => statement.getByRole('heading', { level: 1 }).innerText()).toMatch(/^Your bank/);
    const first = await statement.innerText();
    expect(first).toMatch(/execute, exercises\/capstone\/transfers\.ts, line\s\d+/);

    const number = page.getByRole('textbox', { name: 'Seed' });
    await number.fill('19');
    await number.press('Enter');
    await expect.poll(() => statement.innerText()).toContain('Seed 19');
    await number.fill('17');
    await number.press('Enter');
    await expect.poll(() => statement.innerText()).toBe(first);

    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save' }).click(),
    ]);
    const saved = await page.context().newPage();
    const asked: string[] = [];
    saved.on('request', (request) => asked.push(request.url()));
    await saved.setContent(readFileSync(await download.path(), 'utf8'));
    expect(await saved.getByRole('article').innerText()).toBe(first);
    expect(asked.filter((url) => !url.startsWith('data:'))).toEqual([]);

    await page.emulateMedia({ media: 'print' });
    expect(await page.getByRole('button', { name: 'Save' }).isVisible()).toBe(false);
    expect(await statement.isVisible()).toBe(true);
  },
);
