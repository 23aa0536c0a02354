import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { openExercise, submit } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { testResult } from './support/locators.ts';

test('a long history is folded around its crash, and unfolds by keyboard', async ({ page }) => {
  const id = 'events/wallet-service';
  const { text } = readBuggySolutions(id, repoRoot).find(
    ({ name }) => name === 'saves-the-checkpoint-first',
  )!;
  await openExercise(page, id);
  await submit(page, text);
  const steps = testResult(page).locator('ol > li:visible');
  await expect(steps.last()).toContainText('The log’s order is');
  await expect(steps.filter({ hasText: 'CRASH' })).toHaveCount(1);
  const shown = await steps.count();
  expect(shown).toBeLessThanOrEqual(26);

  const fold = testResult(page)
    .getByText(/^\d+ more steps$/)
    .first();
  await fold.press('Enter');
  await expect(steps).toHaveCount(shown + Number.parseInt(await fold.innerText()));
});
