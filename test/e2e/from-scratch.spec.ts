import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { openExercise, submit } from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { sequenceDiagram, testResult } from './support/locators.ts';

const id = 'raft/from-scratch';

test('the Raft project compares a solved server, and draws a failed run literally', async ({ page }) => {
  test.slow();
  await openExercise(page, id);
  await submit(page, readReferenceSolution(id, repoRoot));
  await expect(testResult(page)).toContainText(/Messages per commit: ([\d.]+) \(reference: \1\)/, {
    timeout: 60_000,
  });

  await submit(page, readBuggySolutions(id, repoRoot).find(({ name }) => name === 'votes-twice')!.text);
  await expect(testResult(page)).toContainText('both became leader', rendered);
  await testResult(page).getByRole('link', { name: 'See this run in a diagram' }).click();
  await expect(sequenceDiagram(page)).toContainText('granted=true', rendered);
});
