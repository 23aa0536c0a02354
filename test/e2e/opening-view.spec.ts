/** On a laptop, an exercise opens on the work, and a failure on its cause. */
import type { Locator, Page } from '@playwright/test';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { modelCheckSpecs, systems } from '../../src/systems/harness/registry.generated.ts';
import { isStockCourse } from '../course/house-style.ts';
import { boxOf, openExercise, solve, submit } from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import {
  button,
  checkButton,
  sequenceDiagram,
  taskPane,
  testResult,
  testResultHeading,
  timeField,
  verdict,
} from './support/locators.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const bug = (id: string, name: string) =>
  readBuggySolutions(id, repoRoot).find((each) => each.name === name)!.text;

/** Being in the viewport isn't enough, because a sticky bar can cover an element. */
async function expectPainted(element: Locator) {
  await expect(element).toBeInViewport({ ratio: 0.99 });
  await expect
    .poll(() =>
      element.evaluate((element) => {
        const { left, width, top, bottom } = element.getBoundingClientRect();
        return [top + 2, bottom - 2].every((y) =>
          element.contains(document.elementFromPoint(left + width / 2, y)),
        );
      }),
    )
    .toBe(true);
}

const firstMark = (page: Page) => sequenceDiagram(page).getByText(/^✗/).first();

async function expectOpenSimulation(page: Page) {
  await expectPainted(firstMark(page));
  await expectPainted(button(page, 'Hide the simulation'));
  await expect(testResult(page)).not.toContainText('Minimal reproduction');
  await expect(async () => {
    const [, summary] = /^In this simulation: (.+)/.exec(await testResultHeading(page).innerText())!;
    expect((await sequenceDiagram(page).innerText()).replaceAll('`', '')).toContain(summary);
  }).toPass();
  await expect(testResult(page)).not.toContainText('Test:', rendered);
}

const bugsBySimulation = {
  'aeron-cluster/auction-timers': 'sells-at-any-timer-event',
  'beyond-the-log/fencing': 'saves-the-price-before-the-token',
  'capstone/fault-injection': 'clears-the-records-at-midnight',
  'raft/append-entries': 'truncates-and-appends',
  'raft/lost-booking': 'commits-by-counting',
  'raft/persist-before-reply': 'never-syncs',
  'raft/request-vote': 'keeps-its-vote-across-terms',
  'raft/run-election': 'counts-replies',
  'raft/server-commit': 'does-not-count-the-leader',
  'raft/server-elections': 'steps-down-in-its-own-term',
  'raft/server-replication': 'sends-heartbeats-after-it-steps-down',
  'raft/server-restart': 'commits-what-is-on-disk',
  'total-ordering/idempotent-consumer': 'remembers-ids-in-memory',
  'total-ordering/in-order-delivery': 'sorts-as-text',
  'total-ordering/quorum-commit': 'counts-messages',
  'total-ordering/sequencer': 'publishes-before-it-persists',
};
const project = 'raft/from-scratch';

test('every simulation is tested here', () => {
  test.skip(!isStockCourse, 'The course has other exercises.');
  const ids = [...systems, ...modelCheckSpecs].map(({ exercise }) => exercise);
  expect(new Set([...Object.keys(bugsBySimulation), project])).toEqual(new Set(ids));
});

for (const [id, name] of Object.entries(bugsBySimulation))
  test(
    `the simulation of ${id} opens at its ✗, under its own summary`,
    id === 'raft/append-entries' ? smoke : {},
    async ({ page }) => {
      await openExercise(page, id);
      await submit(page, bug(id, name));
      // The search for the shortest run has ended.
      await expect(testResult(page)).toContainText('Copy link');
      const headline = await testResultHeading(page).innerText();
      for (const closer of ['Hide the simulation', 'Hint']) {
        await button(page, 'Show a separate simulation of your code').press('Enter');
        await expectOpenSimulation(page);
        await button(page, closer).click();
        await expect(testResultHeading(page)).toHaveText(headline);
      }
      await expectPainted(testResult(page).getByText('Hint.', { exact: true }));
    },
  );

test('the column names are readable however far a simulation is scrolled', async ({ page }) => {
  const id = 'total-ordering/sequencer';
  await openExercise(page, id);
  await submit(page, bug(id, 'begins-again-at-1'));
  await expect(testResult(page)).toContainText('Copy link');
  await button(page, 'Show a separate simulation of your code').click();
  await expectOpenSimulation(page);
  // The names let clicks through, which would hide them from `elementFromPoint`.
  await page.addStyleTag({ content: '* { pointer-events: auto !important }' });
  const [sticky, inBox] = await sequenceDiagram(page).getByText('Replica 1', { exact: true }).all();
  const pane = testResult(page).getByRole('group', { name: 'Result details' });
  await pane.focus();
  await pane.evaluate((pane) => pane.scrollTo(0, 0));
  await expectPainted(inBox!);
  const link = await boxOf(button(page, 'Hide the simulation'));
  const hidesBoxName = (await boxOf(inBox!)).y - link.y - 10;
  for (const further of [0, 10, 20, 100]) {
    await pane.evaluate((pane, top) => pane.scrollTo(0, top), hidesBoxName + further);
    await expectPainted(sticky!);
  }
});

for (const [earlier, earlierBug, id, name] of [
  ['raft/server-elections', 'does-not-record-its-vote', 'raft/server-replication', 'sends-one-heartbeat'],
  // This simulation runs an exercise that the file doesn't import.
  [
    'total-ordering/in-order-delivery',
    'delivers-across-a-gap',
    'total-ordering/sequencer',
    'begins-again-at-1',
  ],
] as const)
  test(`the simulation of ${id} names an earlier exercise that fails`, async ({ page }) => {
    await openExercise(page, earlier);
    await submit(page, bug(earlier, earlierBug));
    await expect(verdict(page)).toHaveText(/of \d+ tests pass/);
    await openExercise(page, id);
    await submit(page, bug(id, name));
    await expect(testResult(page)).toContainText('Copy link');
    const warning = testResult(page).getByText(`your solution to ${earlier}, which passes`);
    await expect(warning).toBeHidden();
    await button(page, 'Show a separate simulation of your code').click();
    await expectPainted(warning);
    await expectOpenSimulation(page);
  });

test('a link to a run opens at its ✗, and the result pane keeps its room afterward', async ({ page }) => {
  await openExercise(page, project);
  await submit(page, bug(project, 'votes-twice'));
  const link = testResult(page).getByRole('link', { name: 'See this run in a diagram' });
  await link.click();
  await expectOpenSimulation(page);
  await page.reload();
  await expectOpenSimulation(page);
  await checkButton(page).click();
  await expect(link).toBeVisible();
  await expect.poll(async () => (await boxOf(testResult(page))).height).toBeGreaterThan(300);
  await link.click();
  await expectOpenSimulation(page);
});

test('a test’s own run opens at its ✗', async ({ page }) => {
  await openExercise(page, 'raft/raft-node');
  await submit(page, bug('raft/raft-node', 'replaces-uncommitted-entries'));
  await expect(verdict(page)).toHaveText(/of \d+ tests pass/);
  await button(page, 'Show this test’s run').click();
  await expectPainted(firstMark(page));
  await expectPainted(button(page, 'Hide this test’s run'));
});

test('a folded history shows the crash and both charges', async ({ page }) => {
  await openExercise(page, 'events/charge-once');
  await submit(page, bug('events/charge-once', 'uses-a-random-key'));
  await expect(verdict(page)).toHaveText(/of \d+ tests pass/);
  const steps = testResult(page)
    .locator('ol > li')
    .filter({ hasText: /CRASH|bank\.charge.*Bob/ });
  await expect(steps).toHaveCount(3);
  for (const step of await steps.all()) await expectPainted(step);
});

test('a solved hunt opens at the response that its headline names', async ({ page }) => {
  const id = 'hunts/ticket-office';
  await openExercise(page, id);
  await solve(page, `${readReferenceSolution(id, repoRoot).replace(/^until .*/m, '')}\nuntil 2s`);
  await expect(page.getByText('Which line contains the bug?')).toBeVisible();
  await expect(verdict(page)).toHaveText(/^Solved/);
  const [, respondedAt] = / to (\d+) ms\) returned/.exec(await testResultHeading(page).innerText())!;
  await expect(timeField(page)).toHaveValue(respondedAt!);
});

for (const [id, line] of [
  ['state-machines/bank-account', 'export function apply('],
  ['events/wallet-service', 'async handle('],
  ['raft/append-entries', 'export function handleAppendEntries('],
] as const)
  test(`the editor of ${id} opens at the function to write`, async ({ page }) => {
    const editor = await openExercise(page, id);
    await expectPainted(editor.locator('.cm-line', { hasText: line }));
    const example = taskPane(page).locator('pre');
    const { height } = await boxOf(example);
    await example.evaluate(({ style }) => (style.whiteSpace = 'pre'));
    expect((await boxOf(example)).height, 'The example doesn’t wrap').toBe(height);
  });
