import type { Locator, Page } from '@playwright/test';
import { coreExercises, coreLessons, coreParts } from '../../src/features/course/core-module.ts';
import { coreReviewCards } from '../../src/features/course/core-review.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { afterExerciseAnchor } from '../../src/features/course/catalogue-types-and-paths.ts';
import {
  boxOf,
  openWithoutScripts,
  hydrate,
  loadEditor,
  open,
  replaceCode,
  solve,
} from './support/actions.ts';
import { answerCoreReviewCard } from './support/core-review.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { button, consoleOutput, continueReading } from './support/locators.ts';
import { basePath, exercisePath } from './support/paths.ts';

const pathBar = (page: Page) => page.getByRole('navigation', { name: 'Your path' });
const nextLink = (page: Page) => page.getByRole('link', { name: /^Next:/ });
const pathOf = (url: string) => new URL(url).pathname.slice(basePath.length);

/**
 * The links that look like a primary button, found by their color so that a misleading one can't go unnoticed. A long
 * page repeats its primary button, so they must all lead to the same page.
 */
async function primaryLink(page: Page): Promise<Locator> {
  const links = page.getByRole('main').getByRole('link');
  const filled = () =>
    links.evaluateAll((elements) => {
      const probe = document.body.appendChild(document.createElement('i'));
      const colors = ['--ls-accent', '--ls-committed'].map((name) => {
        probe.style.color = `var(${name})`;
        return getComputedStyle(probe).color;
      });
      probe.remove();
      return elements.flatMap((link, index) =>
        [link, ...link.children].some((part) => colors.includes(getComputedStyle(part).backgroundColor))
          ? [{ index, href: link.getAttribute('href') }]
          : [],
      );
    });
  await expect.poll(async () => [...new Set((await filled()).map(({ href }) => href))]).toHaveLength(1);
  return links.nth((await filled()).at(-1)!.index);
}

/** Clicks a link, and waits until the page that it leads to has replaced this one. */
async function follow(link: Locator): Promise<void> {
  const page = link.page();
  const heading = await page.getByRole('heading', { level: 1 }).elementHandle();
  await link.click();
  await heading!.waitForElementState('hidden');
}

/** Answers a lesson's first prediction, and edits its first example. */
async function predictAndEdit(page: Page): Promise<void> {
  const first = (label: string) => page.locator(`[aria-label^="${label}"]`).first();
  const prediction = first('Predict: ');
  await expect(prediction).not.toContainText(/Correct|Not quite/, rendered);
  await prediction.getByRole('radio').first().check();
  await expect(prediction).toContainText(/Correct|Not quite/, rendered);
  const example = first('Live example: ');
  await replaceCode(await loadEditor(example), "console.log('Edited:', 6 * 7);");
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(consoleOutput(example)).toContainText('Edited: 42');
}

test('the primary buttons lead from the home page through the core module to its completion page', async ({
  page,
}) => {
  const visited: string[] = [];
  page.on('framenavigated', (frame) => {
    if (frame === page.mainFrame() && visited.at(-1) !== pathOf(frame.url()))
      visited.push(pathOf(frame.url()));
  });
  const expected = [
    '',
    'core-module/',
    ...coreParts
      .flatMap(({ lessons }) => lessons)
      .flatMap(({ id, exercises }) => [
        `${id}/`,
        ...exercises.flatMap((each) => [exercisePath(each), `${id}/`]),
      ]),
    'core-module/review/',
    'core-module/finish/',
  ];
  await open(page, '');
  let breaks = 0;
  for (const [index, path] of expected.slice(0, -1).entries()) {
    expect(visited).toEqual(expected.slice(0, index + 1));
    const exercise = coreExercises.find((id) => exercisePath(id) === path);
    if (exercise) {
      await expect(pathBar(page)).toContainText(`exercise ${coreExercises.indexOf(exercise) + 1} of`);
      await solve(page, readReferenceSolution(exercise, repoRoot));
      await expect(continueReading(page)).toBeVisible();
      await expect(button(page, 'Compare with the reference solution')).toBeInViewport({ ratio: 1 });
    }
    const solved = coreExercises.find((id) => exercisePath(id) === expected[index - 1]);
    if (solved) {
      await expect(page.locator(`#${afterExerciseAnchor(solved)}`)).toBeInViewport();
      if (solved === 'events/event-sourced-order') await predictAndEdit(page);
    }
    breaks += await page.getByText('a good place to take a break').filter({ visible: true }).count();
    if (path === 'core-module/review/') {
      await button(page, 'Start the review').click();
      for (const card of coreReviewCards) {
        await answerCoreReviewCard(page, card);
        await button(page, /^(Next card|See your score)/).click();
      }
    }
    await follow(await primaryLink(page));
  }
  expect(visited).toEqual(expected);
  expect(breaks).toBe(coreParts.length - 1);
  await expect(page.getByText('You’ve completed the core module.')).toBeVisible();

  // With the module complete, there's no path to lead back to.
  await open(page, 'raft/pre-vote/');
  await expect(page.locator('.pagination-nav__link--next')).toBeVisible();
});

test('the overview opens with its primary button in view', async ({ page }) => {
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    await open(page, 'core-module/');
    await expect(page.getByRole('link', { name: /^Begin/ })).toBeInViewport({ ratio: 0.99 });
  }
});

test('a lesson shows the core path before hydration, and hydration doesn’t move it', async ({ page }) => {
  const release = await openWithoutScripts(page, 'core-module/');
  await page.getByRole('link', { name: /^Begin/ }).click();
  await page.waitForURL(`${coreLessons[0]}/`, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
  await expect(pathBar(page)).toContainText(`lesson 1 of ${coreLessons.length}`, rendered);
  await expect(nextLink(page)).toHaveAttribute('href', basePath + exercisePath(coreExercises[0]!));
  await page.evaluate(() => document.fonts.ready);
  const title = page.getByRole('heading', { level: 1 });
  const before = await boxOf(title);
  release();
  await hydrate(page);
  expect(await boxOf(title)).toEqual(before);
});

test('optional work is marked, leads back to the path, and is ordinary in the full course', async ({
  page,
}) => {
  const byline = page.locator('[data-about]');
  const optionalCard = page.locator('#exercise-run-election');
  await open(page, 'raft/leader-election/');
  await expect(pathBar(page)).toBeHidden();
  await expect(optionalCard).not.toContainText('Optional', rendered);
  const exerciseMinutes = async () => Number(/plus (\d+)/.exec(await byline.innerText())![1]);
  const allMinutes = await exerciseMinutes();

  await open(page, 'core-module/');
  await open(page, 'raft/leader-election/');
  await expect(optionalCard).toContainText('Optional exercise', rendered);
  expect(await exerciseMinutes()).toBeLessThan(allMinutes);
  await follow(page.getByRole('link', { name: /^3\.12 .*\(optional\)/ }));
  await expect(pathBar(page)).toContainText('This page is optional', rendered);
  await expect(nextLink(page)).toHaveAttribute('href', `${basePath}raft/leader-election/`);

  await button(page, 'Switch to the full course').click();
  await expect(button(page, 'Switch to the core module')).toBeFocused();
  await expect(page.locator('.pagination-nav__link--next')).toContainText('3.13 ', rendered);
  await expect(nextLink(page)).toBeHidden();
  // Looking at the overview doesn't undo the choice.
  await open(page, 'core-module/');
  await open(page, 'progress/');
  await button(page, 'Switch to the core module').click();
  await expect(page.getByRole('progressbar', { name: 'Core module' })).toHaveAttribute(
    'aria-valuemax',
    String(coreExercises.length),
  );
});

test('the core module’s duration is given as an estimate', async ({ page }) => {
  await open(page, 'core-module/');
  await expect(page.getByText(/^The core module takes an estimated \d+ to \d+ hours/)).toBeVisible();
});
