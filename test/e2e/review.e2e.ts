import { describe, expect, it } from 'vitest';
import { readDecks } from '../../src/features/review/read-cards.ts';
import { hashOf } from '../../src/features/review/card.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { seriousViolations } from './axe.ts';
import { newReader, ownBrowser } from './browser.ts';
import { phone, site } from './learner.ts';

const browser = await ownBrowser();
const card = readDecks(root)
  .flatMap(({ cards }) => cards)
  .find(({ id }) => id === 'raft/grant-vote#compares-nothing-but-the-last-terms')!;

describe('a card', () => {
  it('that a link names is judged with keys alone, and shows the run that breaks the promise', async () => {
    const page = await (await newReader(browser, { reducedMotion: 'reduce' })).newPage();
    await page.goto(`${site}review/${hashOf(card.id)}`);
    await page.getByRole('button', { name: 'Request changes' }).waitFor();
    await page.keyboard.press('r');
    const answers = page.getByRole('group', { name: 'Which guarantee does it violate?' }).getByRole('button');
    const texts = (await answers.allInnerTexts()).map((text) => text.toLowerCase());
    const right = texts.findIndex((text) => text.includes(card.breaks!.promise.toLowerCase()));
    await page.keyboard.press(String(right + 1));
    await expect
      .poll(() => page.getByRole('status').allInnerTexts())
      .toContainEqual(expect.stringContaining('Correct.'));
    expect(await page.evaluate(() => document.activeElement?.textContent)).toContain('Finish');
    await page.getByRole('heading', { name: 'What this code does' }).waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await page.keyboard.press('n');
    await page.getByText('You answered 1 of 1 correctly.').waitFor();
  });

  it('fits on a phone, in the dark', async () => {
    const page = await (await newReader(browser, { ...phone, colorScheme: 'dark' })).newPage();
    await page.goto(`${site}review/${hashOf(card.id)}`);
    await page.getByRole('button', { name: 'Approve' }).tap();
    await page.getByText('Not quite.').waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await seriousViolations(page)).toEqual([]);
  });
});
