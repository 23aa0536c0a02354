import { readCatalogue } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { open, openExercise, replaceCode } from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { button, checkButton, liveExample, workspace } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const { id, lesson } = readCatalogue(repoRoot)[0]!.exercises[0]!;

test('an exercise prints every line of the learner’s code', async ({ page }) => {
  const lines = Array.from({ length: 90 }, (_, index) => `// my line ${index + 1}`);
  const editor = await openExercise(page, id);
  await replaceCode(editor, lines.join('\n'));
  await page.emulateMedia({ media: 'print' });
  await expect
    .poll(async () => (await workspace(page).innerText()).match(/\/\/ my line \d+/g))
    .toEqual(lines);
  await page.emulateMedia({ media: 'screen' });
  await expect(checkButton(page)).toBeVisible();
  await expect(editor).toContainText('// my line');
});

test('an exercise prints its task and its code in portrait, whichever is on the screen', async ({ page }) => {
  await replaceCode(await openExercise(page, id), '// my line');
  // An A4 page without its margins.
  await page.setViewportSize({ width: 718, height: 1047 });
  for (const column of ['Task', 'Code']) {
    await page.emulateMedia({ media: 'screen' });
    await button(page, column).click();
    await page.emulateMedia({ media: 'print' });
    await expect(workspace(page)).toContainText('// my line', rendered);
    await expect(workspace(page).getByRole('listitem').first()).toBeVisible();
  }
});

test('a lesson prints every file of its examples, in dark text and without controls', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, lessonPath(lesson!));
  await page.emulateMedia({ media: 'print' });
  for (const example of await page.getByRole('region', { name: /^Live example: / }).all())
    for (const file of await example.getByRole('tab', { includeHidden: true }).allTextContents())
      await expect(example).toContainText(file, rendered);
  const controls = page.locator('button, input:not([type="radio"]), select, nav, footer');
  const visibleControls = () =>
    controls.evaluateAll((all) =>
      all.filter((each) => each.checkVisibility()).map(({ outerHTML }) => outerHTML),
    );
  await expect.poll(visibleControls).toEqual([]);
  // An example is often longer than a page, so avoiding a break in it would only leave a gap before it.
  await expect(liveExample(page)).toHaveCSS('break-inside', 'auto');
  await expect(page.locator('body')).toHaveCSS('color', 'rgb(33, 31, 27)');
});
