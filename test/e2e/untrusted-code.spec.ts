/** A link can contain hostile code. Whatever it sends to the page, the learner can read it, dismiss it and keep their work. */
import { writeRunHash } from '../../src/features/exercise/run-link.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  clickToolbar,
  downloadFrom,
  flushTimers,
  loadEditor,
  open,
  openExercise,
  replaceCode,
  setHash,
} from './support/actions.ts';
import { expect, rendered, test } from './support/fixtures.ts';
import { button, testResult, workspace } from './support/locators.ts';
import { exercisePath } from './support/paths.ts';

const id = 'total-ordering/quorum-commit';
const linkTo = (code: string) => writeRunHash({ solutions: { [id]: code } });

/**
 * A solution that prints a trace with a getter. The field is valid when the worker checks it, and has the forged value
 * when it's copied to the page, so only the page can reject it.
 */
const forgeTrace = (field: string, forged: string) => `${readReferenceSolution(id, repoRoot)}
{
  let reads = 0;
  const trace = { version: 1, seed: 1, nodes: ['a'], clients: [], script: [], events: [], omitted: 0 };
  const get = () => (reads++ ? ${forged} : (({ nodes: ['a'], seed: 1 }) as any)['${field}'] ?? []);
  console.log(Object.defineProperty(trace, '${field}', { enumerable: true, get }));
}`;

// parse-message.test.ts covers the other ways to forge a trace.
test('a forged trace is rejected, and doesn’t break later visits if the learner keeps its code', async ({
  page,
}) => {
  const editor = await openExercise(page, id);
  await replaceCode(editor, '// my own work');
  const error = 'The program interfered with the code runner';
  await setHash(page, await linkTo(forgeTrace('nodes', 'Array.from({ length: 3e5 }, (_, n) => `n${n}`)')));
  await expect(testResult(page)).toContainText(error, rendered);
  await expect(editor).toContainText('my own work');
  await button(page, 'Back to my code').click();
  await expect(testResult(page)).not.toContainText(error, rendered);

  await setHash(page, await linkTo(forgeTrace('script', 'null')));
  await expect(testResult(page)).toContainText(error, rendered);
  const preview = page.getByRole('region', { name: 'The code in this link' });
  await expect(preview.getByText('let reads = 0;')).toBeVisible();
  await expect(preview).toContainText('You can restore your version from History.');
  await button(preview, 'Replace my code and fix this').click();
  await expect(editor).toContainText('reads');
  // Leaving during the run would trigger the crash protection that the last test covers.
  await expect(testResult(page)).toContainText('tests pass', rendered);

  await open(page, 'progress/');
  const download = await downloadFrom(page, () => button(page, 'Export progress').click());
  expect(download.suggestedFilename()).toMatch(/-progress-.*\.json$/);
  await page.goBack();
  await loadEditor(workspace(page));
  // Only the simulation posts a trace to the page, and a check starts it.
  await button(page, /^Check/).click();
  await expect(testResult(page)).toContainText(error, rendered);
  await expect(await loadEditor(workspace(page))).toContainText('reads');
  await clickToolbar(workspace(page), 'History');
  await expect(
    page.getByRole('list', { name: 'Versions, newest first' }).getByRole('button').first(),
  ).toBeVisible();
  await button(workspace(page), 'Close').click();
  await clickToolbar(workspace(page), 'Reset');
  await expect(editor).toContainText('unfinished');
  await expect(testResult(page)).toContainText('Start with');
});

/** A solution that posts a forged result with these fields. */
const forgeResult = (fields: string) => `${readReferenceSolution(id, repoRoot)}
import { postResult } from '#course/page';
const numbers = (length: number, first: number) => Array.from({ length }, (_, index) => first + index);
const trace = { version: 1, seed: 1, nodes: ['a'], clients: [], script: [], omitted: 0, events: [] };
const send = () => postResult({ checkResult: { kind: 'violated', message: 'Forged.' }, fallbacks: [], trace, ${fields} });
send();`;

const floods = [
  ['two long arrays', forgeResult('scenario: numbers(6e4, 0), fallbacks: numbers(6e4, 1e6)'), 'too large'],
  [
    'two arrays within the limit',
    `${forgeResult('scenario: numbers(2e4, 0), fallbacks: numbers(2e4, 1e6)')} throw 1;`,
    'Forged.',
  ],
  [
    'a long sentence',
    `${forgeResult("checkResult: { kind: 'violated', message: 'a`'.repeat(2e6) }")} throw 1;`,
    'aaaa',
  ],
  ['a flood of results', `${forgeResult('')} for (;;) send();`, 'Forged.'],
  ['a flood of console.clear()', "(0, eval)('for (;;) console.clear()');", 'There’s no run to show.'],
] as const;

test('the page stays responsive when a link’s code floods it', async ({ page }) => {
  await open(page, exercisePath(id));
  for (const [name, code, shown] of floods)
    await test.step(name, async () => {
      await setHash(page, await linkTo(code));
      await expect(testResult(page)).toContainText(shown, rendered);
      await button(page, 'Back to my code').click();
      await expect(testResult(page)).not.toContainText(shown, rendered);
    });
});

test('code doesn’t run automatically after a visit whose run never finished', async ({
  page,
  context,
  newSession,
}) => {
  await open(page, exercisePath(id) + (await linkTo('setInterval(() => {}, 100);')));
  await expect(page.getByRole('region', { name: 'The code in this link' })).toBeVisible();
  // This is the storage that a killed tab would leave behind.
  let storageState = await context.storageState();
  await expect
    .poll(async () => JSON.stringify((storageState = await context.storageState())))
    .toContain('lockstep-running');
  await page.close();

  const next = await newSession({ storageState });
  await next.clock.install();
  await next.goto(exercisePath(id));
  await next.reload();
  await expect(button(next, 'Run the code')).toBeVisible();
  await replaceCode(await loadEditor(workspace(next)), readReferenceSolution(id, repoRoot));
  await flushTimers(next);
  await expect(testResult(next)).not.toContainText('tests pass');
  await button(next, 'Run the code').click();
  await expect(testResult(next)).toContainText('tests pass');
});
