import { readEnabledCatalogue } from '../../src/catalogue/course-settings.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { widths } from './support/accessibility.ts';
import { boxOf, open } from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { button, exerciseCard } from './support/locators.ts';
import { exercisePath, lessonPath } from './support/paths.ts';

const exercises = readEnabledCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);
const appendEntries = exercises.find(({ id }) => id === 'raft/append-entries')!;

test('a lesson has compact exercise cards, and its table of contents stays in reach', async ({ page }) => {
  await open(page, lessonPath(appendEntries.lesson!));
  const card = exerciseCard(page, appendEntries.title);
  for (const text of [
    appendEntries.summary,
    /About \d+ minutes/,
    `${Object.keys(appendEntries.hints).length} tests`,
  ])
    await expect(card).toContainText(text, rendered);
  expect((await boxOf(card)).height).toBeLessThan(300);
  await card.getByText('Full specification').click();
  await expect(card.getByRole('listitem').first()).toBeVisible();

  for (const width of widths) {
    await page.setViewportSize({ width, height: 800 });
    await page.getByRole('heading', { name: /^Recap/ }).scrollIntoViewIfNeeded();
    const toggle = page.locator('[popovertarget]', { hasText: 'On this page' });
    await expect(toggle).toBeInViewport({ ratio: 1 });
    await toggle.click();
    const contents = page.getByRole('navigation', { name: 'On this page' });
    const link = contents.getByRole('link').nth(widths.indexOf(width));
    const heading = page.locator((await link.getAttribute('href'))!);
    await link.click();
    await expect(contents).toBeHidden();
    await expect.poll(async () => Math.abs((await boxOf(heading)).y)).toBeLessThan(200);
  }
});

test('an exercise page shows its lesson in a pane, and links back to the exercise’s card', async ({
  page,
}) => {
  const { id, title } = exercises.find(({ id }) => id === 'raft/request-vote')!;
  await open(page, exercisePath(id));
  await button(page, 'Lesson').click();
  await expect(
    page.frameLocator('iframe[title="Lesson"]').getByRole('heading', { name: title }),
  ).toBeVisible();
  await page.getByRole('link', { name: 'Leader election' }).click();
  await expect(exerciseCard(page, title)).toBeInViewport();
  await expect.poll(async () => (await boxOf(exerciseCard(page, title))).y).toBeLessThan(400);
});

test('the Lesson tab shows the answers only to predictions that the learner has made', async ({ page }) => {
  const lesson = page.frameLocator('iframe[title="Lesson"]');
  async function openTab(id: string) {
    await open(page, exercisePath(id));
    await button(page, 'Lesson').click();
    await expect(page.locator('iframe[title="Lesson"]')).toBeVisible();
  }
  await openTab('events/ship-paid-order');
  const demoOutcome = lesson.locator('[data-answer="#producer-is-down"] p');
  await expect(demoOutcome.first()).toBeAttached();
  await expect(demoOutcome.filter({ visible: true })).toHaveCount(0);

  await openTab('events/wallet-service');
  const prediction = lesson.getByRole('group', { name: /^Predict/ });
  const answer = lesson.getByText(/^A timeout isn.t a rejection/);
  await expect(prediction).not.toContainText(/correct|Not quite/i, rendered);
  await expect(answer).toBeHidden();
  await prediction.getByRole('radio').first().check();
  await expect(prediction).toContainText('Not quite', rendered);
  await lesson.locator('summary', { hasText: 'Show the answer' }).click();
  await expect(answer).toBeVisible();

  await open(page, 'events/putting-it-together/');
  await page.getByRole('radio').first().check();
  await expect(page.getByText(/^A timeout isn.t a rejection/)).toBeVisible();
  await openTab('events/wallet-service');
  await expect(answer).toBeVisible();
});

for (const [id, kind] of [
  ['raft/request-vote', 'diagram'],
  ['raft/request-vote', 'scenario'],
  ['raft/append-entries', 'demo'],
  ['raft/persist-before-reply', 'puzzle'],
  ['raft/server-elections', 'scene'],
  ['raft/server-elections', 'cluster-lab'],
  ['state-machines/majority-vote', 'figure-voting'],
  ['state-machines/bank-account', 'example'],
  ['aeron-cluster/first-service', 'listing'],
] as const)
  test(`the Lesson tab has a link instead of controls that need scripts: ${kind}`, async ({ page }) => {
    await open(page, exercisePath(id));
    await button(page, 'Lesson').click();
    await expect(page.locator('iframe[title="Lesson"]')).toBeVisible();
    const lesson = page.frameLocator('iframe[title="Lesson"]').getByRole('article');
    for (const answer of await lesson.locator('summary', { hasText: 'Show the answer' }).all())
      await answer.dispatchEvent('click');
    await expect(lesson).not.toContainText(
      /Select to crash|Drag the handle up|Deliver to|requires JavaScript/,
      rendered,
    );
    await expect(lesson.locator('[data-interactive] :is(button, input):enabled')).toHaveCount(0);
    const link = lesson.locator(`a[href*="/#${kind}"]`).first();
    const [, anchor] = (await link.getAttribute('href'))!.split('#');
    await link.press('Enter');
    const target = page.locator(`[id="${decodeURIComponent(anchor!)}"]`);
    await expect
      .poll(() => target.evaluate((each) => Math.abs(each.getBoundingClientRect().top)))
      .toBeLessThan(200);
  });

test('the full course ends on its closing page, and the sidebar omits the owner’s page', async ({ page }) => {
  await open(page, lessonPath(exercises.at(-1)!.lesson!));
  const next = page.locator('.pagination-nav__link--next');
  await next.click();
  await expect(page).toHaveURL('finish/');
  await expect(next).toHaveCount(0);
  const sidebar = page.getByRole('navigation', { name: 'Docs sidebar' });
  await expect(sidebar).toContainText(/Where to go from here\s*Reference/);
  await expect(sidebar).not.toContainText('Adapting');
});
