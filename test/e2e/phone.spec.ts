/** Touch interactions. pages.spec.ts checks each page's layout on a phone. */
import type { Page } from '@playwright/test';
import { readCatalogue, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { axeViolations, touchProblems } from './support/accessibility.ts';
import {
  boxOf,
  clickToolbar,
  openWithoutScripts,
  loadEditor,
  open,
  openExercise,
} from './support/actions.ts';
import { expect, phone, smoke, test } from './support/fixtures.ts';
import {
  checkButton,
  exerciseCard,
  searchBox,
  searchResults,
  verdict,
  workspace,
} from './support/locators.ts';
import { exercisePath, lessonPath } from './support/paths.ts';

test.use(phone);

const exercise = readCatalogue(repoRoot)
  .flatMap((chapter) => chapter.exercises)
  .find(({ id }) => id === 'raft/request-vote')!;

async function expectUsableByTouch(page: Page): Promise<void> {
  expect(await touchProblems(page)).toEqual([]);
  expect(await axeViolations(page)).toEqual([]);
}

test(
  'an exercise is solved by touch, from the lesson to Next, without scrolling',
  smoke,
  async ({ page }) => {
    await open(page, lessonPath(exercise.lesson!));
    await exerciseCard(page, exercise.title).getByRole('link', { name: 'Start the exercise' }).tap();
    await expect(checkButton(page)).toBeVisible();
    await (await loadEditor(workspace(page))).tap();
    await page.keyboard.press('ControlOrMeta+a'); // Stands in for “Select all” in the phone's menu.
    await page.keyboard.insertText(readReferenceSolution(exercise.id, repoRoot));
    await checkButton(page).tap();
    await expect(verdict(page)).toHaveText(
      new RegExp(`^Solved: all ${Object.keys(exercise.hints).length} tests pass`),
    );
    await expect(verdict(page)).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    expect(await touchProblems(page)).toEqual([]);
    await page.getByRole('link', { name: 'Continue reading' }).tap();
    await page.getByRole('link', { name: /^Next Exercise: / }).tap();
    await expect(page).toHaveURL(exercisePath('raft/run-election'));
  },
);

test('the hint, the solution and the history are usable by touch', async ({ page }) => {
  await (await openExercise(page, readCatalogue(repoRoot)[0]!.exercises[1]!.id)).tap();
  await page.keyboard.press('ControlOrMeta+Home');
  await page.keyboard.insertText('// mine\n');
  await checkButton(page).tap();
  await expect(verdict(page)).toContainText('still to do');
  await page.getByRole('button', { name: 'Hint' }).tap();
  await expect(page.getByText('Hint.')).toBeVisible();
  await clickToolbar(workspace(page), 'Solution');
  expect(await touchProblems(page)).toEqual([]);
  await page.getByRole('button', { name: 'Show the solution' }).tap();
  await expect(page.getByRole('region', { name: 'Solution' })).toBeVisible();
  await clickToolbar(workspace(page), 'History');
  await expect(page.getByRole('region', { name: 'History' })).toBeVisible();
  await expectUsableByTouch(page);
});

test('the search box fills the navbar, and a result opens by touch', async ({ page }) => {
  await open(page, '');
  await searchBox(page).tap();
  await page.keyboard.insertText(exercise.title);
  await expect(searchResults(page).first()).toBeVisible();
  expect((await boxOf(searchBox(page))).width).toBeGreaterThan(340);
  await expectUsableByTouch(page);
  await searchResults(page).first().tap();
  await expect(page).not.toHaveURL('./');
});

test('the list of lessons is accessible', async ({ page }) => {
  await open(page, lessonPath(exercise.lesson!));
  await page.getByRole('button', { name: /navigation bar/ }).tap();
  await expect(page.locator('.navbar-sidebar .menu__link').first()).toBeVisible();
  await page.evaluate(() => Promise.allSettled(document.getAnimations().map(({ finished }) => finished)));
  expect(await touchProblems(page)).toEqual([]);
  expect(await axeViolations(page, 'nav.navbar')).toEqual([]);
});

test.describe('before hydration', () => {
  test('a drag on a demo’s handle continues after hydration', smoke, async ({ page }) => {
    const release = await openWithoutScripts(page, 'payments/reconciliation/');
    const staticHandle = page.locator('[data-width="narrow"] [role="slider"]');
    await staticHandle.evaluate((handle) => handle.scrollIntoView({ block: 'center', behavior: 'instant' }));
    await staticHandle.tap({ trial: true });
    const start = await boxOf(staticHandle);
    const session = await page.context().newCDPSession(page);
    const touch = (type: 'touchStart' | 'touchMove', dy: number) =>
      session.send('Input.dispatchTouchEvent', {
        type,
        touchPoints: [{ x: start.x + start.width / 2, y: start.y + start.height / 2 + dy }],
      });
    await touch('touchStart', 0);
    await touch('touchMove', -20);
    release();
    const handle = page.locator('[data-scene]:not(:has([data-still])) [role="slider"]');
    const expectOffset = (dy: number) =>
      expect.poll(async () => Math.abs((await boxOf(handle)).y - start.y - dy)).toBeLessThan(4);
    await expectOffset(-20);
    await touch('touchMove', -40);
    await expectOffset(-40);
  });

  test('a tap on a demo’s button takes effect after hydration', async ({ page }) => {
    const release = await openWithoutScripts(page, 'raft/what-consensus-is/');
    await page
      .locator('[data-still] [data-width="narrow"]')
      .getByRole('button', { name: 'Wait for A' })
      .tap();
    release();
    await expect(
      page.locator('[data-scene]').getByRole('button', { name: 'Wait for A', pressed: true }),
    ).toBeVisible();
  });
});
