import { readFileSync } from 'node:fs';
import { capstoneBankExerciseId } from '../../src/features/exercise/run-capstone-bank.ts';
import { transitiveExerciseDependencies, readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { verdictFromTests } from '../../src/grading/verdict/verdict.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { downloadFrom, recordRequests, store } from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';
import { editorFile, storedItem } from './support/saved-work.ts';

test(
  'the report runs the learner’s bank, and is saved as a self-contained file',
  smoke,
  async ({ page, context }) => {
    await page.goto('your-run/#storm-17');
    const report = page.getByRole('article');
    const heading = report.getByRole('heading', { level: 1 });
    await expect(heading).toHaveText(/^The reference bank/);
    for (const id of [
      capstoneBankExerciseId,
      ...transitiveExerciseDependencies(capstoneBankExerciseId, repoRoot),
    ])
      await store(page, {
        ...storedItem(`exercise:${id}`, 1, {
          what: 'solved',
          files: { [editorFile(id)]: readReferenceSolution(id, repoRoot) },
        }),
        ...storedItem(`verdict:${id}`, 1, {
          verdict: verdictFromTests(id, [{ name: 'works', state: 'passed' }]),
        }),
      });
    await page.reload();
    await expect(heading).toHaveText(/^Your bank/);
    const text = await report.innerText();
    expect(text).toMatch(/execute, exercises\/capstone\/transfers\.ts, line\s\d+/);

    const seed = page.getByRole('textbox', { name: 'Seed' });
    await seed.fill('19');
    await seed.press('Enter');
    await expect(report).toContainText('Seed 19');
    await seed.fill('17');
    await seed.press('Enter');
    await expect(report).toHaveText(text, rendered);

    const save = button(page, /^Save/);
    const download = await downloadFrom(page, () => save.click());
    const saved = await context.newPage();
    const requests = recordRequests(saved, /^(?!data:)/);
    await saved.setContent(readFileSync(await download.path(), 'utf8'));
    await expect(saved.getByRole('article')).toHaveText(text, rendered);
    expect(requests).toEqual([]);

    await page.emulateMedia({ media: 'print' });
    await expect(save).toBeHidden();
    await expect(report).toBeVisible();
  },
);
