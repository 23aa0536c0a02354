/** What lies one click beyond a result. Nothing here scrolls between a click and the assertion on what it shows. */
import type { Page } from '@playwright/test';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { coreExercises } from '../../src/features/course/core-module.ts';
import { readRunHash } from '../../src/features/exercise/run-link.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { expectAccessibleLayout } from './support/accessibility.ts';
import {
  boxOf,
  clickToolbar,
  loadEditor,
  open,
  openExercise,
  pressKeys,
  replaceCode,
  solve,
  submit,
  waitForIdle,
} from './support/actions.ts';
import { expect, phone, rendered, test } from './support/fixtures.ts';
import {
  button,
  checkButton,
  liveExample,
  taskPane,
  testResult,
  testResultHeading,
  workspace,
} from './support/locators.ts';

const laptop = { viewport: { width: 1366, height: 768 } };
const smallLaptop = { viewport: { width: 1280, height: 720 } };
const whole = { ratio: 0.95 };
const id = 'raft/request-vote';
const mistake = readBuggySolutions(id, repoRoot).find(
  ({ name }) => name === 'forgets-for-whom-it-voted',
)!.text;

const compare = (page: Page) => button(page, 'Compare with the reference solution');
const showSimulation = (page: Page) => button(page, 'Show a separate simulation of your code');
const solutionPanel = (page: Page) => page.getByRole('region', { name: 'Solution' });

async function openSolved(page: Page, id: string) {
  await openExercise(page, id);
  await solve(page, readReferenceSolution(id, repoRoot));
}

test.use(laptop);

for (const id of coreExercises)
  test(`the reference solution of ${id} opens at its first marked line`, async ({ page }) => {
    await openSolved(page, id);
    await expect(workspace(page)).not.toContainText(/other correct solution/);
    const panel = solutionPanel(page);
    for (const { viewport } of [laptop, smallLaptop, phone]) {
      await page.setViewportSize(viewport);
      await compare(page).click();
      await expect(panel.locator('[data-marked]').first()).toBeInViewport(whole);
      await expect(panel.getByRole('heading')).toBeInViewport(whole);
      await expect(button(panel, 'Close')).toBeInViewport(whole);
      expect((await boxOf(panel)).height).toBeGreaterThan(viewport.height * 0.7);
      await button(panel, 'Close').click();
      await expect(compare(page)).toBeInViewport(whole);
      await expect(page.locator('[data-task-start]')).toBeInViewport();
    }
  });

test('the reference solution fits 80 columns, and keeps its indentation where it wraps', async ({ page }) => {
  await openSolved(page, id);
  await compare(page).click();
  const listing = solutionPanel(page).locator('pre');
  await expect(listing).toHaveCSS('font-size', '12px');
  // Playwright hides scrollbars. This is the width of one on Windows.
  await listing.evaluate(({ style }) => (style.borderRight = '17px solid'));
  const rowStarts = () =>
    listing
      .locator('[data-marked]')
      .first()
      .evaluate((line) => {
        const indent = /^ +/.exec(line.textContent)![0];
        line.innerHTML = `${indent}<span>${'x '.repeat(40).slice(indent.length + 2)}xx</span>`;
        return [...line.firstElementChild!.getClientRects()].map(({ left }) => left);
      });
  expect(await rowStarts()).toHaveLength(1);
  await page.setViewportSize(phone.viewport);
  const [first, second] = await rowStarts();
  expect(second).toBeCloseTo(first!, 0);
  await expectAccessibleLayout(page, 'main', 'the reference solution');
});

test('F6 returns to an open panel, and the hint key keeps the focus in the page', async ({ page }) => {
  await openExercise(page, id);
  await clickToolbar(workspace(page), 'History');
  const heading = page.getByRole('heading', { name: 'History' });
  await expect(heading).toBeFocused();
  await pressKeys(page, 'F6', 'F6');
  await expect(heading).toBeFocused();
  await pressKeys(page, 'h');
  await expect(page.getByText('Hint.', { exact: true })).toBeInViewport(whole);
  await expect(testResult(page)).toBeFocused();
});

test('panels and pages close in a browser whose methods return promises', async ({ page }) => {
  // Chromium changed `scrollIntoView` in this way, and React calls whatever an effect returns.
  await page.addInitScript(() => {
    for (const [prototype, name] of [
      [HTMLElement.prototype, 'focus'],
      [HTMLDialogElement.prototype, 'showModal'],
      [CSSStyleDeclaration.prototype, 'setProperty'],
    ] as const) {
      const method = Reflect.get(prototype, name);
      Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
        return Promise.resolve(method.apply(this, args));
      });
    }
  });
  await openSolved(page, id);
  await compare(page).click();
  await button(solutionPanel(page), 'Close').click();
  await compare(page).press('?');
  await page.getByRole('dialog').press('Escape');
  await page.getByRole('link', { name: 'Continue reading' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Leader election');
});

test('a link has the code that’s shown, and is offered only while that code fails', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openExercise(page, id);
  const editor = await loadEditor(workspace(page));
  await submit(page, mistake);
  await expect(testResult(page)).toContainText('Copy link');
  await replaceCode(editor, `${mistake}\nconst halfTyped = (`);
  await expect(testResult(page)).not.toContainText('Copy link');

  await replaceCode(editor, `${mistake}\n// Still wrong.`);
  await showSimulation(page).click();
  await button(page, 'Copy link').click();
  await expect(page.getByText('Link copied.')).toBeInViewport(whole);
  const { hash } = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  expect((await readRunHash(hash)).solutions![id]).toContain('// Still wrong.');

  await button(page, 'Hide the simulation').click();
  await solve(page, readReferenceSolution(id, repoRoot));
  await expect(testResultHeading(page)).toHaveText('Your code passes in every order of events.');
  await expect(testResult(page)).not.toContainText(/Copy link|Link copied/);
});

test('after a replay, a new run has the default faults', async ({ page }) => {
  await openExercise(page, id);
  await submit(page, mistake);
  await expect(testResult(page)).toContainText('Copy link');
  await solve(page, readReferenceSolution(id, repoRoot));
  await expect(testResultHeading(page)).toHaveText('Your code passes in every order of events.');
  await showSimulation(page).click();
  await button(page, 'Try another seed').click();
  await expect(page.getByText('It ran with 2 faults selected and seed 2.')).toBeInViewport(whole);
});

test('the project’s simulation opens on request, with its faults', async ({ page }) => {
  await openSolved(page, 'raft/from-scratch');
  await showSimulation(page).click();
  await button(page, 'Try another seed').click();
  await expect(page.getByText(/selected and seed 2\./)).toBeInViewport(whole);
  await button(page, 'Hide the simulation').click();
  await expect(compare(page)).toBeInViewport(whole);
});

for (const device of [smallLaptop, phone])
  test.describe(`at ${device.viewport.width} px`, () => {
    test.use(device);

    test('Check and Hint show their result after the solution was opened early', async ({ page }) => {
      await openExercise(page, id);
      await submit(page, mistake);
      for (const control of [checkButton(page), button(page, 'Hint')]) {
        await clickToolbar(workspace(page), 'Solution');
        await button(page, 'Show the solution').click();
        await expect(solutionPanel(page).locator('[data-marked]').first()).toBeInViewport(whole);
        await control.click();
        await expect(testResultHeading(page)).toContainText('It can vote again');
        await expect(testResultHeading(page)).toBeInViewport(whole);
      }
      await expect(page.getByText('Hint.', { exact: true })).toBeInViewport(whole);
    });

    test('a fault shows its outcome, and hiding the simulation restores the debrief', async ({ page }) => {
      await openSolved(page, 'raft/append-entries');
      const headline = 'Your code passes in every order of events.';
      await expect(testResultHeading(page)).toHaveText(headline);
      await waitForIdle(page);
      const before = await boxOf(taskPane(page));
      await showSimulation(page).click();
      await expect(testResultHeading(page)).toHaveText('Your code meets every guarantee in this run.');
      await expect(page.getByText(/^Steps 1–/)).toBeInViewport();
      await expect(button(page, 'Try another seed')).toBeInViewport(whole);
      await page.getByRole('checkbox', { name: /^Crash each/ }).check();
      await expect(page.getByText('It ran with 4 faults selected and seed 1.')).toBeInViewport(whole);
      await button(page, 'Try another seed').click();
      await expect(page.getByText('It ran with 4 faults selected and seed 2.')).toBeInViewport(whole);
      await expect(button(page, 'Hint')).toHaveCount(0);
      await expectAccessibleLayout(page, 'main', 'the faults');
      await page.locator('[data-result-details]').evaluate((pane) => pane.scrollTo(0, 500));
      await button(page, 'Hide the simulation').click();
      await expect(compare(page)).toBeInViewport(whole);
      await expect(testResultHeading(page)).toHaveText(headline);
      await waitForIdle(page);
      expect(await boxOf(taskPane(page))).toEqual(before);
    });

    test('Try shows its result below the debrief', async ({ page }) => {
      await openSolved(page, 'state-machines/bank-account');
      const field = page.getByRole('textbox', { name: 'Function call to try' });
      await field.evaluate((field) => field.scrollIntoView({ block: 'end' }));
      await field.fill("apply({ status: 'open', balance: 4000 }, { kind: 'deposit', cents: 321 })");
      await expect(testResult(page).locator('p', { hasText: '4321' })).toBeInViewport(whole);
      await expect(field).toBeInViewport(whole);
    });

    test('a failing run, the correct run and a link each show their own state', async ({ page, context }) => {
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      await openExercise(page, id);
      await submit(page, mistake);
      await expect(testResult(page)).toContainText('Copy link');
      await showSimulation(page).click();
      const correctRun = page.getByRole('checkbox', { name: 'Show the correct run' });
      await correctRun.check();
      await expect(testResultHeading(page)).toHaveText('This run uses the reference solution.');
      await expect(testResult(page)).not.toContainText(/both leaders|shortest/, rendered);
      await correctRun.uncheck();
      await expect(testResultHeading(page)).toContainText('In this simulation:');

      await button(page, 'Copy link').click();
      await expect(page.getByText('Link copied.')).toBeInViewport(whole);
      await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
      for (const isReloaded of [false, true]) {
        if (isReloaded) await page.reload();
        await expect(testResultHeading(page)).toContainText('Can you fix it?');
        await expect(page.getByText(/^This link contains/)).toBeInViewport(whole);
        await expect(button(page, 'Back to my code')).toBeInViewport(whole);
      }
    });

    test('History opens with Restore and the diff in view', async ({ page }) => {
      async function expectHistory() {
        const panel = page.getByRole('region', { name: 'History' });
        for (const name of ['Close', 'Restore']) await expect(button(panel, name)).toBeInViewport(whole);
        await expect(
          panel.locator('tr[data-kind="added"], tr[data-kind="removed"]').first(),
        ).toBeInViewport();
      }
      await openSolved(page, id);
      await submit(page, mistake);
      await expect(testResultHeading(page)).toContainText('It can vote again');
      await clickToolbar(workspace(page), 'History');
      await expectHistory();

      await open(page, 'raft/log-replication/');
      await replaceCode(await loadEditor(liveExample(page)), '// mine');
      await button(liveExample(page), 'Reset').click();
      await button(liveExample(page), 'History').click();
      await expectHistory();
      await button(page, 'Restore').click();
      await expect(liveExample(page).locator('.cm-editor')).toBeInViewport({ ratio: 0.2 });
    });

    test('a hunt’s explanation shows the line that its quiz accepted', async ({ page }) => {
      const line = "effects.push(persist('vote', { currentTerm }));";
      await openSolved(page, 'hunts/lighthouse');
      await page.getByRole('radio', { name: line }).check();
      await button(page, 'Submit').click();
      await expect(page.getByRole('group', { name: 'The buggy line' })).toHaveText(line);
      await expect(page.getByRole('group', { name: 'The buggy line' })).toBeInViewport(whole);
      await expect(testResultHeading(page)).toBeInViewport(whole);
    });
  });
