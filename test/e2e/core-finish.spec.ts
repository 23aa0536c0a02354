import { readFileSync } from 'node:fs';
import { cardUrlHash } from '../../src/features/course/card-link.ts';
import { coreExercises } from '../../src/features/course/core-module.ts';
import {
  cardsOf,
  coreReviewCards,
  coreReviewKey,
  earlierReviewCards,
  practiceSituations,
  scoredSituations,
} from '../../src/features/course/core-review.ts';
import { situations } from '../../src/features/review/situations.ts';
import { expectAccessibleLayout } from './support/accessibility.ts';
import { downloadFrom, open, storeBeforeLoad, storedText } from './support/actions.ts';
import { answerCoreReviewCard } from './support/core-review.ts';
import { expect, test } from './support/fixtures.ts';
import { button, codeEditor } from './support/locators.ts';
import { storedItem } from './support/saved-work.ts';

const total = coreReviewCards.length;

test('the first answers in the final review reach the summary and a lead’s table', async ({
  page,
  newSession,
}) => {
  const [missed, ...others] = coreReviewCards;
  const lesson = { title: 'Choosing an ordering design' };
  const main = page.getByRole('article');
  await open(page, 'core-module/review/');
  await button(page, 'Start the review').click();
  await answerCoreReviewCard(page, missed!, 'wrongly');
  await expect(main.getByRole('link', { name: `Reread: ${lesson.title}` })).toBeVisible();
  await expectAccessibleLayout(page, 'article', 'a missed card');

  // Reloading neither loses the answer nor offers the card again.
  await open(page, 'core-module/review/');
  await button(page, 'Continue the review').click();
  for (const card of others) {
    await answerCoreReviewCard(page, card);
    await page.getByRole('button', { name: /^(Next card|See your score)/ }).click();
  }
  await button(page, 'Try the missed cards again').click();
  await answerCoreReviewCard(page, missed!);
  await page.getByRole('button', { name: 'See your score' }).click();
  await expect(main).toContainText(`Your score is ${total - 1} of ${total}.`);

  await main.getByRole('link', { name: /^Next/ }).click();
  await expect(page).toHaveURL(/core-module\/finish\/$/);
  await expect(main).toContainText('You haven’t finished the module yet.');
  await expect(main).toContainText(`Final review: ${total - 1} of ${total} correct.`);
  await expect(main.getByRole('listitem').getByRole('link', { name: lesson.title })).toBeVisible();
  for (const [subject, result] of [
    ['Log replication', '0 of 1 correct'],
    ['The sequencer', '1 of 1 correct'],
    ['Event sourcing', '3 of 3 correct'],
  ] as const)
    await expect(main.getByRole('row', { name: new RegExp(`^${subject}`) })).toContainText(result);
  await page.getByLabel('Your name').pressSequentially('Ana Ruiz');
  const summary = await downloadFrom(page, () => button(page, 'Download summary').click());
  expect(readFileSync(await summary.path(), 'utf8')).toMatch(
    new RegExp(`Ana Ruiz\n.*Review score: ${total - 1} of ${total}\n`, 's'),
  );
  await expectAccessibleLayout(page, 'article', 'the completion page');
  const exported = await downloadFrom(page, () => button(page, 'Export progress').click());

  const lead = await newSession();
  await open(lead, 'progress/');
  const before = await storedText(lead);
  const [chooser] = await Promise.all([
    lead.waitForEvent('filechooser'),
    button(lead, 'Open progress files').click(),
  ]);
  const file = (name: string, buffer: Buffer) => ({ name, mimeType: 'application/json', buffer });
  await chooser.setFiles([
    file('damaged.json', Buffer.from('{"format":')),
    file('ana.json', readFileSync(await exported.path())),
  ]);
  const team = lead.getByRole('region', { name: 'See your team’s results' });
  await expect(team.getByRole('row', { name: /^Ana Ruiz/ }).getByRole('cell')).toHaveText([
    `0 of ${coreExercises.length} solved`,
    'not started',
    `${total - 1} of ${total}`,
    /\d{4}$/,
    '',
  ]);
  const csv = await downloadFrom(lead, () =>
    button(lead, 'Download CSV: Most missed in the final review').click(),
  );
  expect(readFileSync(await csv.path(), 'utf8')).toMatch(/^"Card \d+","1","1",/m);
  await expect(team.getByRole('status')).toContainText('damaged.json: The file is not valid JSON.');
  await expect(team).toContainText('self-reported');
  expect(await storedText(lead)).toBe(before);
  await expectAccessibleLayout(lead, 'main', 'the team’s table');

  const [card] = await Promise.all([
    lead.context().waitForEvent('page'),
    team
      .getByRole('table', { name: /^Most missed/ })
      .getByRole('link')
      .click(),
  ]);
  await expect(card.getByRole('article')).toContainText(situations[missed!]!.constraints);
});

test('a link opens a card of the final review, without scoring the answer', async ({ page }) => {
  for (const card of [coreReviewCards[1]!, coreReviewCards.at(-1)!]) {
    await open(page, `core-module/review/${cardUrlHash(card)}`);
    await expect(
      page.getByText(`Card ${coreReviewCards.indexOf(card) + 1} of ${total}, not scored`),
    ).toBeVisible();
    await answerCoreReviewCard(page, card);
    await page.getByRole('button', { name: /^Close the card/ }).click();
    await expect(button(page, 'Start the review')).toBeVisible();
  }
});

test('a lesson’s situations are answered by keyboard, and the answers are kept', async ({ page }) => {
  const lesson = 'total-ordering/choosing-an-ordering-design';
  const [first, second] = cardsOf([lesson], practiceSituations).map((id) => situations[id]!);
  const main = page.getByRole('article');
  await open(page, `${lesson}/`);

  // The review's shortcuts would take the digits that the lesson asks the reader to type.
  await main.getByText('Failure drills for four designs').scrollIntoViewIfNeeded();
  await codeEditor(page).click();
  await page.keyboard.type('1234');
  await expect(codeEditor(page)).toContainText('1234');
  await expect(main).not.toContainText('First answer');

  const wrong = first!.choices.find(({ isCorrect }) => !isCorrect)!;
  await button(page, wrong.answer).press('Enter');
  await expect(main.getByRole('status').filter({ hasText: wrong.explanation })).toBeVisible();
  await expect(main.getByText(first!.question)).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(button(page, second!.choices[0]!.answer)).toBeFocused();
  await button(page, second!.choices.find(({ isCorrect }) => isCorrect)!.answer).click();
  await expectAccessibleLayout(page, 'article', 'a lesson’s situations');

  await open(page, `${lesson}/`);
  await expect(main.getByText(/^Situation \d of 3/)).toHaveText([/: incorrect$/, /: correct$/, /3 of 3$/]);
  await open(page, 'core-module/review/');
  await expect(main).toContainText(`There are ${total} cards.`);
});

test('an answered situation doesn’t take the focus back', async ({ page }) => {
  const lesson = 'total-ordering/choosing-an-ordering-design';
  await open(page, `${lesson}/`);
  for (const id of cardsOf([lesson], practiceSituations).toReversed()) {
    const { constraints, question, choices } = situations[id]!;
    const card = page.getByText(constraints).locator('..');
    await button(card, choices[0]!.answer).press('Enter');
    await expect(card.locator('..')).toContainText('First answer');
    await expect(card.getByText(question)).toBeFocused();
  }
});

test('a learner who finished the review in version 1.1 can answer the situations, and keeps the score', async ({
  page,
}) => {
  for (const card of earlierReviewCards)
    await storeBeforeLoad(page, storedItem(`review:${coreReviewKey(card)}`, 1, { right: true }));
  await open(page, 'core-module/review/');
  await button(page, 'Try the new cards, unscored').click();
  for (const card of scoredSituations) {
    await page.getByRole('button', { name: situations[card]!.choices[0]!.answer }).click();
    await page.getByRole('button', { name: /^(Next card|See your score)/ }).click();
  }
  await expect(page.getByRole('article')).toContainText('Your score is 10 of 10.');
});
