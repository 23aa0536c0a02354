/** An exercise has one status: in the lesson, on the progress page, in the terminal and in a team's table. */
import { writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readCatalogue, readReferenceSolution, readStub } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { teamResults } from '../../src/features/course/core-results.ts';
import { suiteFingerprint } from '../../src/grading/cli/hash-sources.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { script } from '../course-copy.ts';
import {
  boxOf,
  clickToolbar,
  downloadFrom,
  loadEditor,
  open,
  openExercise,
  replaceCode,
} from './support/actions.ts';
import { expect, phone, rendered, smoke } from './support/fixtures.ts';
import { test, type LocalCourse } from './support/local-course.ts';
import {
  button,
  continueReading,
  exerciseCard,
  testResult,
  testResultHeading,
  verdict,
  workspace,
} from './support/locators.ts';
import { exercisePath, lessonPath } from './support/paths.ts';

const [account, payments, vote] = ['bank-account', 'deduplicate-payments', 'majority-vote'].map(
  (name) => `state-machines/${name}`,
) as [string, string, string];
const catalogue = readCatalogue(repoRoot).flatMap(({ exercises }) => exercises);
const about = (id: string) => catalogue.find((exercise) => exercise.id === id)!;
const right = (id: string) => readReferenceSolution(id, repoRoot);
const wrong = (id: string) => readBuggySolutions(id, repoRoot)[0]!.text;
const fileOf = ({ root }: LocalCourse, id: string) => `${root}/exercises/${id}.ts`;
const run = async (course: LocalCourse, name: string, ...args: string[]) =>
  (await course.run(script(name, ...args)).finished).output;

async function openIn(page: Page, course: LocalCourse, id: string) {
  await page.goto(course.url + exercisePath(id));
  return loadEditor(workspace(page));
}

/** Waits until the terminal's record has the page's result for the code in the file. */
const expectRecorded = (course: LocalCourse, id: string, fields: Record<string, unknown>) =>
  expect(() =>
    expect(JSON.parse(readText(`${course.root}/.lockstep/progress.json`)).exercises[id].graded).toMatchObject(
      fields,
    ),
  ).toPass();

const rowOnProgressPage = (page: Page, id: string) =>
  page.locator('main li', { has: page.locator(`a[href$="${exercisePath(id)}"]`) }).last();

/** @param statuses by exercise: `solved`, `not started`, or a count of passed tests */
async function expectEverywhere(page: Page, course: LocalCourse, statuses: Record<string, string>) {
  const entries = Object.entries(statuses);
  await open(page, `${course.url}progress/`);
  for (const [id, status] of entries) await expect(rowOnProgressPage(page, id)).toContainText(status);
  const download = await downloadFrom(page, () => button(page, 'Export progress').click());
  const fromPage = readText(await download.path());

  for (const [id, status] of entries) {
    await open(page, course.url + lessonPath(about(id).lesson!));
    const label = status === 'not started' ? /\d+ tests(?! pass)/ : status;
    await expect(exerciseCard(page, about(id).title)).toContainText(label, rendered);
  }

  const inTerminal = await run(course, 'test', ...Object.keys(statuses));
  for (const [id, status] of entries)
    expect(inTerminal).toMatch(new RegExp(`${id.split('/')[1]} [^✓✗○]*${status}`));
  await run(course, 'progress', 'export', 'exported.json');
  for (const text of [fromPage, readText(`${course.root}/exported.json`)]) {
    const { columns, rows } = teamResults([{ fileName: 'a.json', text }], (id) => id, course.url).tables[1]!;
    for (const [id, status] of entries) {
      const column = { solved: 'Solved', 'not started': 'Not started' }[status] ?? 'Failing';
      expect(rows.find(([name]) => name === id)![columns.indexOf(column)], `${id} is ${column}`).toBe('1');
    }
  }
}

test(
  'results from the terminal and from typing agree everywhere, also after resets',
  smoke,
  async ({ page, course }) => {
    await course.start();
    writeFileSync(fileOf(course, account), right(account));
    await run(course, 'test', account);
    await replaceCode(await openIn(page, course, payments), right(payments));
    await expect(testResultHeading(page)).toHaveText('Solved.');
    await expectRecorded(course, payments, { verdict: { outcome: 'solved' } });
    await replaceCode(await openIn(page, course, vote), wrong(vote));
    await expect(verdict(page)).toContainText('failed');
    const [count] = /\d+ of \d+ tests pass/.exec(await verdict(page).innerText())!;
    await expectRecorded(course, vote, { verdict: { outcome: 'failed' } });
    await expectEverywhere(page, course, { [account]: 'solved', [payments]: 'solved', [vote]: count });

    await openIn(page, course, account);
    await clickToolbar(workspace(page), 'Reset');
    await expect(testResult(page)).toContainText('no longer solved, because it was reset');
    await expect.poll(() => readText(fileOf(course, account))).toBe(readStub(account, repoRoot));
    expect(await run(course, 'reset', payments)).toContain('no longer solved');
    await expectEverywhere(page, course, { [account]: 'not started', [payments]: 'not started' });
  },
);

test('typing beside watch mode leaves an exercise solved, until npm test fails', async ({
  page,
  context,
  course,
}) => {
  await course.start();
  const watch = course.run(script('grade', '--watch', '--plain', account));
  await watch.printed('Watching');
  const progress = await context.newPage();
  await open(progress, `${course.url}progress/`);
  await expect(progress.getByRole('main')).toContainText('are also on disk');
  const editor = await openIn(page, course, account);
  await replaceCode(editor, right(account));
  await expect(testResultHeading(page)).toHaveText('Solved.');
  await replaceCode(editor, wrong(account));
  await expect(testResult(page)).toContainText('stays solved unless it fails in npm test');
  await expectRecorded(course, account, { solvedBefore: 'other-code' });
  await page.keyboard.insertText('// More.\n');
  await watch.printed('stays solved unless it fails in npm test');
  await watch.stop();
  expect(await run(course, 'progress')).toMatch(/Whole course \S* +1 of/);
  await expect(rowOnProgressPage(progress, account)).toContainText('solved');

  expect(await run(course, 'test')).toContain(`${account} is no longer solved`);
  await expect(testResult(page)).toContainText('no longer solved, because it failed in npm test');
  await expect(rowOnProgressPage(progress, account)).toContainText('tests pass');
});

test('code that Git takes away and brings back is solved again', async ({ page, course }) => {
  await course.start();
  await replaceCode(await openIn(page, course, account), right(account));
  // The terminal can tell that the page ran the same suite.
  await expectRecorded(course, account, {
    verdict: { outcome: 'solved' },
    suite: suiteFingerprint(account, course.root),
  });
  await expect.poll(() => readText(fileOf(course, account))).toBe(right(account));
  writeFileSync(fileOf(course, account), readStub(account, repoRoot));
  await expect(testResult(page)).toContainText('If you bring back your passing code');
  await run(course, 'grade', vote);
  await open(page, `${course.url}progress/`);
  await expect(rowOnProgressPage(page, account)).toContainText('not started');
  writeFileSync(fileOf(course, account), right(account));
  await expect(rowOnProgressPage(page, account)).toContainText('solved');
});

test('a save in another editor shows one notice, and a reset hides the hints', async ({ page, course }) => {
  await course.start();
  await replaceCode(await openIn(page, course, account), wrong(account));
  await expect.poll(() => readText(fileOf(course, account))).toBe(wrong(account));
  writeFileSync(fileOf(course, account), `${wrong(account)}// Saved outside.\n`);
  await expect(workspace(page).getByText('the editor reloaded it')).toHaveText([/^Another program/]);
  await button(page, 'Dismiss').click();
  await expect(workspace(page).getByText('the editor reloaded it')).toHaveCount(0);

  await expect(verdict(page)).toContainText('failed');
  await button(page, 'Hint').click();
  await expect(testResult(page)).toContainText('Hint.');
  await clickToolbar(workspace(page), 'Reset');
  await expect(testResult(page)).not.toContainText('Hint.');
});

for (const [name, options] of Object.entries({
  laptop: { viewport: { width: 1280, height: 720 } },
  tablet: { viewport: { width: 800, height: 900 } },
  phone,
}))
  test(`typing moves nothing and prompts for nothing, on a ${name}`, async ({ newSession }) => {
    const page = await newSession(options);
    await page.addInitScript(() => {
      if (window === top)
        navigator.storage.persist = async () => !!(document.body.dataset['prompted'] = 'yes');
    });
    const editor = await openExercise(page, account);
    const pane = page.locator('.cm-editor');
    await editor.focus();
    const before = await boxOf(pane);
    for (const [code, status] of [
      [wrong(account), 'failed'],
      [right(account), 'solved'],
    ] as const) {
      await replaceCode(editor, code);
      await expect(testResult(page)).toHaveAttribute('data-feedback', status);
      if (status === 'solved')
        await expect(button(page, 'Compare with the reference solution')).toBeAttached();
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      expect(await boxOf(pane), status).toEqual(before);
      await expect(editor).toBeFocused();
    }
    await expect(page.locator('body')).not.toHaveAttribute('data-prompted');
    await continueReading(page).click();
    await expect(page.locator('body')).toHaveAttribute('data-prompted');
    await expect(exerciseCard(page, about(account).title)).toContainText('solved', rendered);
  });

test('a solution that’s saved to a file doesn’t prompt for persistent storage', async ({ page, course }) => {
  await course.start();
  const editor = await openIn(page, course, account);
  await page.evaluate(() => {
    navigator.storage.persist = async () => !!(document.body.dataset['prompted'] = 'yes');
  });
  await replaceCode(editor, right(account));
  await continueReading(page).click();
  await expect(exerciseCard(page, about(account).title)).toBeVisible();
  await expect(page.locator('body')).not.toHaveAttribute('data-prompted');
});
