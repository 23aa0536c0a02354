import brokenByRun from '../../src/features/review/broken-by-run.json' with { type: 'json' };
import { cardUrlHash } from '../../src/features/course/card-link.ts';
import { readDecks } from '../../src/features/review/read-cards.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { axeViolations, horizontalOverflow } from './support/accessibility.ts';
import { open, storeBeforeLoad, waitForIdle } from './support/actions.ts';
import { expect, phone, test } from './support/fixtures.ts';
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
