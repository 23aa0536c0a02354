import type { Locator, Page } from '@playwright/test';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import brokenByRun from '../../src/features/review/broken-by-run.json' with { type: 'json' };
import { cardUrlHash } from '../../src/features/course/card-link.ts';
import { codeCards, coreReviewCards } from '../../src/features/course/core-review.ts';
import { generateQuestion } from '../../src/features/review/generate-question.ts';
import { questionGenerators } from '../../src/features/review/question-generators.ts';
import { readDecks } from '../../src/features/review/read-cards.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { axeViolations, horizontalOverflow } from './support/accessibility.ts';
import {
  boxOf,
  flushTimers,
  open,
  openExercise,
  pressKeys,
  solve,
  storeBeforeLoad,
  waitForIdle,
} from './support/actions.ts';
import { expect, phone, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';
import { storedItem } from './support/saved-work.ts';

/** A bug that also shows in a simulated run. */
const card = readDecks(repoRoot)
  .flatMap(({ cards }) => cards)
  .find(({ id }) => id.startsWith('raft/') && brokenByRun.includes(id))!;
test.skip(!card, 'The Raft chapter is disabled.');
const cardUrl = () => `review/${cardUrlHash(card.id)}`;

test('a linked review card is answered by keyboard, and shows the failing run', async ({ page }) => {
  await page.goto(cardUrl());
  await expect(page.getByRole('button', { name: 'Request changes' })).toBeVisible();
  // An effect adds the key listener after the card is painted.
  await waitForIdle(page);
  await page.keyboard.press('r');
  const options = page.getByRole('group', { name: 'Which guarantee does it violate?' }).getByRole('button');
  await expect(options.first()).toBeVisible();
  const guarantee = card.violation!.guarantee.toLowerCase();
  const index = (await options.allInnerTexts()).findIndex((text) => text.toLowerCase().includes(guarantee));
  await page.keyboard.press(String(index + 1));
  await expect(page.getByRole('status').filter({ hasText: /Correct\./ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Finish' })).toBeFocused();
  await expect(page.getByRole('heading', { name: 'What this code does' })).toBeVisible();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('n');
  await expect(page.getByText('You answered 1 of 1 correctly.')).toBeVisible();
});

test('a review card fits a phone, in the dark theme', async ({ newSession }) => {
  const page = await newSession({ ...phone, colorScheme: 'dark' });
  await page.goto(cardUrl());
  await page.getByRole('button', { name: 'Approve' }).tap();
  await expect(page.getByText('Not quite.')).toBeVisible();
  expect(await horizontalOverflow(page)).toBe(0);
  expect(await axeViolations(page)).toEqual([]);
});

test('a retired card isn’t counted as due', async ({ page }) => {
  const missedAt = Date.now() - 5 * 86_400_000;
  for (const id of [
    card.id,
    'raft/request-vote#?vote',
    'raft/request-vote#retired',
    'raft/request-vote#?retired',
  ])
    await storeBeforeLoad(page, storedItem(`review:${id}`, missedAt, { right: false }));
  await open(page, '');
  await expect(page.getByRole('link', { name: /review cards? .* due/ })).toHaveText('2 review cards are due');
});

async function expectBelowNavbar(element: Locator) {
  await expect(element).toBeInViewport({ ratio: 0.95 });
  const navbar = await boxOf(element.page().locator('.navbar'));
  expect((await boxOf(element)).y).toBeGreaterThanOrEqual(navbar.y + navbar.height);
}

/** Requests changes or takes the first choice on each card, and checks that every step starts in view. */
async function playRound(page: Page, total: number, input: 'keys' | 'pointer') {
  const control = (key: string) => page.locator(`[data-key="${key}"]`);
  const use = (key: string) => (input === 'keys' ? page.keyboard.press(key) : control(key).click());
  for (let number = 1; number <= total; number++) {
    await expectBelowNavbar(page.getByText(`Card ${number} of ${total}`));
    await waitForIdle(page);
    await use((await control('r').isVisible()) ? 'r' : '1');
    const followUp = page.getByRole('group', { name: 'Which guarantee does it violate?' });
    await expect(followUp.or(control('n'))).toBeVisible();
    if (await followUp.isVisible()) {
      await expectBelowNavbar(followUp);
      await use('1');
    }
    await expectBelowNavbar(page.getByText(/^(Correct|Not quite)\./));
    await expectBelowNavbar(control('n'));
    await use('n');
  }
}

const laptop = { viewport: { width: 1280, height: 720 } };
for (const [device, input] of [
  [laptop, 'keys'],
  [laptop, 'pointer'],
  [phone, 'pointer'],
] as const)
  test.describe(`at ${device.viewport.width} px, with the ${input}`, () => {
    test.use(device);

    test('every step of a round is in view', async ({ page }) => {
      const longest = readDecks(repoRoot)
        .flatMap(({ cards }) => cards.slice(0, 1))
        .toSorted((one, other) => other.lines.length - one.lines.length);
      for (const { id } of longest.slice(0, 5))
        await storeBeforeLoad(
          page,
          storedItem(`review:${id}`, Date.now() - 5 * 86_400_000, { right: false }),
        );
      await open(page, 'review/');
      await playRound(page, 5, input);
      await expectBelowNavbar(page.getByText(/^You answered/));
    });

    test('every step of the final review is in view', async ({ page }) => {
      await open(page, 'core-module/review/');
      await button(page, 'Start the review').click();
      await playRound(page, coreReviewCards.length, input);
      await expectBelowNavbar(page.getByText(/^Your score is/));
    });
  });

const feedbackOf = (page: Page) => page.getByText(/^(Correct|Not quite)\./);

/** The second click of a double-click, whichever button the layout has put under the pointer. */
async function clickAsSecond(target: Locator) {
  await target.hover();
  await target.page().mouse.down({ clickCount: 2 });
  await target.page().mouse.up({ clickCount: 2 });
}

const secondPresses: Record<string, (control: Locator, next: Locator) => Promise<void>> = {
  async 'a double-click'(control, next) {
    await control.click();
    await clickAsSecond(next);
    await expect(next).not.toBeFocused();
  },
  async 'a second Enter'(control, next) {
    await control.press('Enter');
    await next.waitFor();
    await pressKeys(control.page(), 'Enter');
  },
  async 'a held Enter'(control, next) {
    const { keyboard } = control.page();
    await control.focus();
    await keyboard.down('Enter');
    await next.waitFor();
    for (let repeat = 0; repeat < 3; repeat++) await keyboard.down('Enter');
    await keyboard.up('Enter');
  },
};

for (const [name, pressTwice] of Object.entries(secondPresses))
  test(`${name} answers no question of the final review`, async ({ page }) => {
    const control = (key: string) => page.locator(`[data-key="${key}"]`);
    await open(page, 'core-module/review/');
    for (const [index, id] of coreReviewCards.entries()) {
      let answer = control(codeCards.includes(id) ? 'r' : '1');
      await pressTwice(index === 0 ? button(page, 'Start the review') : control('n'), answer);
      await expect(page.getByText(`Card ${index + 1} of`)).toBeInViewport();
      await expect(feedbackOf(page)).toHaveCount(0);
      if (codeCards.includes(id) && readDecks(repoRoot, [id])[0]!.cards[0]!.violation) {
        await pressTwice(answer, control('1'));
        await expect(feedbackOf(page)).toHaveCount(0);
        answer = control('1');
      }
      // After an answer, a new press of Enter is the way to the next card.
      await (name === 'a second Enter' ? answer.press('Enter') : pressTwice(answer, control('n')));
      await expect(feedbackOf(page)).toBeInViewport();
    }
  });

test('a second click answers neither a generated question nor a lesson’s situation', async ({ page }) => {
  for (const path of [
    `review/${cardUrlHash('raft/request-vote#?vote', 1)}`,
    'total-ordering/choosing-an-ordering-design/',
  ]) {
    await open(page, path);
    await clickAsSecond(page.locator('[data-key="1"]').first());
    await expect(feedbackOf(page)).toHaveCount(0);
  }
});

test('the focus goes to each question, and Tab leads to its answers', async ({ page }) => {
  await open(page, 'core-module/review/');
  await button(page, 'Start the review').press('Enter');
  for (const id of coreReviewCards) {
    const isCode = codeCards.includes(id);
    const question = isCode
      ? page.getByText(/has never run/)
      : page.getByRole('article').getByRole('heading', { level: 2 });
    await expect(question).toBeFocused();
    await waitForIdle(page);
    if (!isCode) await pressKeys(page, 'Tab', 'Enter');
    // The diff and its guarantees come before the answers.
    else if (id === codeCards[0]) await pressKeys(page, 'Tab', 'Tab', 'Tab', 'Enter');
    else await pressKeys(page, 'a');
    await expect(page.locator('[data-key="n"]')).toBeFocused();
    await pressKeys(page, 'Enter');
  }
  await expect(page.getByText(/^Your score is/)).toBeInViewport();
});

test('the answers to each code card of the final review start in view on a laptop', async ({ page }) => {
  await page.setViewportSize(laptop.viewport);
  for (const id of codeCards) {
    await open(page, `core-module/review/${cardUrlHash(id)}`);
    await expect(page.getByText(`Card ${coreReviewCards.indexOf(id) + 1} of`)).toBeInViewport();
    await expect(button(page, /^Approve/)).toBeInViewport({ ratio: 0.5 });
  }
});

test('a card’s diff wraps on a phone', async ({ newSession }) => {
  const page = await newSession(phone);
  for (const id of codeCards) {
    await open(page, `core-module/review/${cardUrlHash(id)}`);
    await expect(page.getByText(`Card ${coreReviewCards.indexOf(id) + 1} of`)).toBeVisible();
    const diff = page.getByRole('group', { name: 'Proposed change' });
    for (const part of [diff, diff.getByRole('table')])
      expect(await part.evaluate((part) => part.scrollWidth - part.clientWidth), id).toBe(0);
  }
});

test('a situation in a lesson doesn’t move the page', async ({ page }) => {
  await open(page, 'total-ordering/choosing-an-ordering-design/');
  const choice = page.locator('[data-key="1"]').first();
  await choice.evaluate((choice) => choice.scrollIntoView({ block: 'end' }));
  await waitForIdle(page);
  const label = page.getByText(/^Situation 1 of/);
  const { y } = await boxOf(label);
  await choice.dispatchEvent('click');
  await expect(page.getByText(/You chose:/)).toBeVisible();
  expect((await boxOf(label)).y).toBeCloseTo(y, -1);
});

test('feedback tells the right answer from the learner’s', async ({ page }) => {
  const feedback = page.getByRole('status').filter({ hasText: 'Not quite.' });
  const { guarantee } = card.violation!;
  await page.goto(cardUrl());
  await button(page, /^Request changes/).click();
  const choice = page
    .getByRole('group', { name: 'Which guarantee' })
    .getByRole('button')
    .filter({ hasNotText: guarantee })
    .first();
  const chosen = (await choice.innerText()).replace(/^\d\s+/, '');
  await choice.click();
  await expect(feedback).toContainText(`you chose “${chosen}”`);
  await expect(feedback).toContainText(`The answer: ${guarantee}`, { ignoreCase: true });

  const kind = questionGenerators.find(({ id }) => id === 'raft/lost-booking#?committed')!;
  const { answers, right } = generateQuestion(kind, 1);
  const wrong = answers.findIndex((answer) => answer !== right);
  await page.goto(`review/${cardUrlHash(kind.id, 1)}`);
  await page.locator(`[data-key="${wrong + 1}"]`).click();
  await expect(feedback).toContainText(`You chose “${answers[wrong]}”.`);
  await expect(feedback).toContainText(`The answer is “${right}”.`);
});

test('a round keeps its place while the learner rereads a lesson and solves an exercise', async ({
  page,
}) => {
  await storeBeforeLoad(page, storedItem(`review:${card.id}`, Date.now() - 5 * 86_400_000, { right: false }));
  await page.clock.install();
  await open(page, 'review/');
  await button(page, /^Approve/).click();
  const [lesson] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: /^Reread:/ }).click(),
  ]);
  await expect(lesson.locator('#recap')).toBeAttached();
  // Solving it makes more cards available.
  const exercise = 'state-machines/bank-account';
  await openExercise(lesson, exercise);
  await solve(lesson, readReferenceSolution(exercise, repoRoot));
  await lesson.close();
  await flushTimers(page);
  await expect(page.getByText(/^Not quite\./)).toBeInViewport();
  await button(page, /^Finish/).click();
  await expect(page.getByText('You answered 0 of 1 correctly.')).toBeInViewport();
  await expect(button(page, /more cards/)).toBeInViewport();
});
