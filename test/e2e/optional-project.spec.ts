import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readEnabledCatalogue } from '../../src/catalogue/course-settings.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { open, openExercise, submit } from './support/actions.ts';
import { expect, test } from './support/fixtures.ts';
import { verdict } from './support/locators.ts';

const id = 'raft/from-scratch';

test('the optional project shows its milestone, and is left out of the total and of Resume', async ({
  page,
}) => {
  await open(page, `${id}/`);
  await expect(page.locator('[data-about] [data-not-core]')).toHaveText(/6 to 25 hours.* Optional/);
  await openExercise(page, id);
  await submit(page, readReferenceSolution(id, repoRoot).replace(/onRequest\(request: .*\{/, '$& return;'));
  await expect(verdict(page)).toHaveText(/^Milestone 2 \(replication\): 0 of/);

  await open(page, 'raft/');
  const { exercises } = readEnabledCatalogue(repoRoot).find((chapter) => chapter.id === 'raft')!;
  const main = page.getByRole('main');
  await expect(main.getByText(/6 to 25 hours/)).toContainText('tests pass');
  await expect(main.getByRole('heading', { name: /Raft from scratch \(optional\)/ })).toBeVisible();
  await expect(main.getByRole('progressbar')).toHaveAttribute('aria-valuemax', `${exercises.length - 1}`);
  await expect(main.getByRole('link', { name: /^Resume/ })).toHaveCount(0);
});
