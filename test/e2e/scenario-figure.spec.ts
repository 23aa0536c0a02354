/** The figure that draws a scenario's run in a lesson, as a sequence diagram. */
import type { Locator, Page } from '@playwright/test';
import { expectAccessibleLayout } from './support/accessibility.ts';
import { boxOf, open, waitForIdle } from './support/actions.ts';
import { expect, phone, smoke, test } from './support/fixtures.ts';
import { layoutShifts, recordLayoutShifts } from './support/layout-shift.ts';
import { button, sequenceDiagram } from './support/locators.ts';

test.use({ viewport: { width: 1440, height: 900 } });

const lesson = 'total-ordering/sequencer-failover/';
const figureIn = (page: Page) => page.locator('[data-run-figure="One number, two requests"]');

async function openFigure(page: Page, url = lesson) {
  await open(page, url);
  const figure = figureIn(page);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure.locator('[data-still]')).toHaveCount(0);
  return figure;
}

const openScenario = (figure: Locator) => figure.locator('summary').click();
const stepList = (figure: Locator) => sequenceDiagram(figure).getByRole('list');
const step = (figure: Locator, name: string) => stepList(figure).getByRole('button', { name });
const scenarioField = (figure: Locator) => figure.getByRole('textbox', { name: /^The scenario/ });
const violation = (figure: Locator) =>
  sequenceDiagram(figure).getByText('the replicas have different commands');

test('the figure is drawn without JavaScript', async ({ newSession }) => {
  const page = await newSession({ javaScriptEnabled: false });
  await page.goto(lesson);
  await expect(stepList(figureIn(page))).toContainText('The sequencer crashes.');
  await expect(violation(figureIn(page))).toBeVisible();
});

test('the figure loads without layout shift, and pages by keyboard', smoke, async ({ page }) => {
  await recordLayoutShifts(page);
  const figure = await openFigure(page);
  await waitForIdle(page);
  expect(await layoutShifts(page)).toEqual([]);

  await button(figure, 'Earlier').press('Enter');
  await expect(stepList(figure).getByRole('listitem').first()).toContainText('Ana sends “+100”');
  await expect(violation(figure)).toBeHidden();
  await expect(button(figure, 'Earlier')).toBeFocused();
  await button(figure, 'Later').press('Enter');
  await expect(violation(figure)).toBeVisible();
  await expectAccessibleLayout(page, '[data-run-figure]', 'the figure');
});

test('a message can be dropped and a node crashed, and both can be undone', smoke, async ({ page }) => {
  const figure = await openFigure(page);
  await openScenario(figure);
  await figure.locator('[data-end]').first().click();
  await button(figure, 'Drop').click();
  await expect(scenarioField(figure)).toHaveValue(/lose message 1 from Ben to sequencer/);
  await expect(stepList(figure)).toContainText('“-80” from Ben to the sequencer is lost');
  await button(figure, 'Undo').click();
  await expect(scenarioField(figure)).not.toHaveValue(/lose message/);

  await step(figure, 'Ana sends “+5”').press('Enter');
  await button(figure, 'Crash Replica 3').press('Enter');
  await expect(scenarioField(figure)).toHaveValue(/at 91ms crash r3/);
  await expect(step(figure, 'Replica 3 crashes.')).toBeVisible();
  await expect(button(figure, 'Undo')).toBeFocused();
  await button(figure, 'Undo').click();
  await expect(violation(figure)).toBeVisible();
});

test('on a phone, the column names stay in view, and the captions follow the drawing', async ({ page }) => {
  await page.setViewportSize(phone.viewport);
  const figure = await openFigure(page);
  const lastArrow = figure.locator('[data-selectable] [data-end]').last();
  await lastArrow.evaluate((arrow) =>
    scrollBy({ top: arrow.getBoundingClientRect().top - 200, behavior: 'instant' }),
  );
  await expect(figure.locator('b', { hasText: 'Replica 3' }).first()).toBeInViewport();
  expect((await boxOf(stepList(figure))).y).toBeGreaterThan((await boxOf(lastArrow)).y);
  await expectAccessibleLayout(page, '[data-run-figure]', 'the figure');
});

test('a figure that answers a prediction is hidden until the reader has chosen', async ({ page }) => {
  await open(page, 'raft/leader-election/');
  const figure = page.locator('[data-run-figure="A paused leader resumes in an old term"]');
  await expect(figure).toBeHidden();
  await page.getByRole('radio', { name: /replies with term 2/ }).check();
  await expect(step(figure, 'they are already in term 2')).toBeVisible();
});

test('an edited scenario is validated, and then runs', async ({ page }) => {
  const figure = await openFigure(page);
  await openScenario(figure);
  await scenarioField(figure).fill('system non-gating\nseed 1\nexplode sequencer\nuntil 5ms');
  await button(figure, 'Run').click();
  await expect(figure.getByRole('alert').getByText(/^Line 3: /)).toBeVisible();
  await expect(stepList(figure)).toContainText('The sequencer crashes.');

  await scenarioField(figure).fill(
    'system non-gating\nseed 9\nlatency 3ms to 30ms\nat 5ms client Z sends Q to sequencer\nuntil 90ms',
  );
  await button(figure, 'Run').click();
  await expect(stepList(figure)).toContainText('Z sends “Q” to the sequencer');
});

test('figures tell Firefox not to restore their controls after a reload', async ({ page }) => {
  for (const path of ['state-machines/replicas-and-voting/', 'operations/placing-nodes/']) {
    await page.goto(path);
    // A restored prediction is stored, so its radio button can't disagree with the page.
    const controls = page.locator('article :is(input:not([type="radio"]), button:disabled)');
    await expect(controls.first()).toBeAttached();
    await expect(controls.and(page.locator(':not([autocomplete="off"])'))).toHaveCount(0);
  }
});
