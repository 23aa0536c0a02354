import { open } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';

test('the heading of an exhaustive check says what its grid shows', async ({ page }) => {
  await open(page, 'total-ordering/atomic-broadcast-with-a-sequencer/#puzzle-replica-divergence');
  const puzzle = page.locator('#puzzle-replica-divergence');
  for (const [commands, next] of [
    [2, 'Add sequence numbers'],
    [3, 'Try a better rule'],
  ] as const) {
    for (let count = 0; count < commands; count++) {
      await button(puzzle, /^Deliver to Replica 1/)
        .first()
        .click();
      await button(puzzle, /^Deliver to Replica 2/)
        .last()
        .click();
    }
    await button(puzzle, next).click();
  }
  await button(puzzle, 'It can’t be done').click();
  await button(puzzle, 'Turn the rule off').click();
  await expect(puzzle.getByRole('status')).toContainText('20,520');
  await expect(puzzle.getByRole('heading')).toHaveText('Without the rule, it can be done.');
  await button(puzzle, 'Turn the rule on').click();
  await expect(puzzle.getByRole('heading')).toHaveText('It really can’t be done.');
});
