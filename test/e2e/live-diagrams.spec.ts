import type { Locator, Page } from '@playwright/test';
import { importDiagrams } from '../course/figure-definitions.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { expectAccessibleLayout, widths } from './support/accessibility.ts';
import { holdRequests, recordRequests, storeBeforeLoad } from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';
import { lessonWithDiagram } from './support/lessons.ts';
import { savedCode } from './support/saved-work.ts';

const diagrams = await importDiagrams();

const selectorOf = (name: string) => `[data-live-diagram="${name}"]`;
const raft = 'raft-log-replication';

/** Returns a locator that matches once the interactive diagram has replaced the server-rendered one. */
async function openDiagram(page: Page, name: string): Promise<Locator> {
  await page.goto(lessonWithDiagram(name));
  await page.locator(selectorOf(name)).scrollIntoViewIfNeeded();
  return page.locator(`${selectorOf(name)}:not(:has([data-still]))`);
}

test('the first frame is visible without JavaScript', async ({ newSession }) => {
  const page = await newSession({ javaScriptEnabled: false });
  await page.goto(lessonWithDiagram(raft));
  const figure = page.locator(selectorOf(raft));
  expect(await figure.locator('[data-layout]:visible text').allTextContents()).toEqual(
    expect.arrayContaining(['n1', 'Leader, term 1', 'replicates']),
  );
  await expect(figure.getByRole('button')).toHaveCount(0);
});

for (const input of ['click', 'key press'])
  test(
    `a ${input} before the diagram has loaded takes effect and keeps the focus`,
    smoke,
    async ({ page }) => {
      const release = await holdRequests(page, /lockstep-diagram/);
      await page.goto(lessonWithDiagram(raft));
      const figure = page.locator(selectorOf(raft));
      await (input === 'click' ? button(figure, 'Next').click() : button(figure, 'Next').press('Enter'));
      release();
      await expect(figure).toContainText('Step 2 of', rendered);
      await expect(button(figure, 'Next')).toBeFocused();
    },
  );

test('a prediction is graded, and a goal can be reached by keyboard', async ({ page }) => {
  const figure = await openDiagram(page, raft);
  const press = async (...names: string[]) => {
    for (const name of names) await button(figure, name).press('Enter');
  };
  const caption = figure.getByRole('status');

  await press('Leader crashes', 'Next', 'Next', 'Yes');
  await expect(caption).toContainText('Not quite');
  await press('No majority rule', 'Next', 'Drop Append 3 from n1 to n2');
  await expect(button(figure, 'Next')).toBeFocused();
  await press('Drop Append 3 from n1 to n3', 'Crash n1');
  for (let step = 0; step < 50 && !(await caption.innerText()).includes('Outcome'); step++)
    await page.keyboard.press('ArrowRight');
  await expect(caption).toContainText('You reached the goal');
  await press('Reset');
  await expect(figure).toContainText('Step 1 of 3', rendered);
});

test('Play advances silently, and stops on Pause, at a prediction and at the end', async ({ page }) => {
  const figure = await openDiagram(page, raft);
  const caption = figure.getByRole('status');
  await button(figure, 'Leader crashes').click();
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  const wait = async () => {
    // Each step starts its own timer, once it has rendered.
    for (let step = 0; step < 10; step++) await page.clock.runFor(10_000);
  };

  await button(figure, 'Play').click();
  await expect(caption).toHaveAttribute('aria-live', 'off');
  await button(figure, 'Pause').click();
  await wait();
  await expect(figure).toContainText('Step 2 of 10', rendered);

  await button(figure, 'Play').click();
  await wait();
  await expect(caption).toContainText('Does n3 become the leader?');
  await button(figure, 'No').click();
  await button(figure, 'Play').click();
  await wait();
  await expect(figure).toContainText('Step 10 of 10', rendered);
  await expect(caption).toHaveAttribute('aria-live', 'polite');
  await button(figure, 'Replay').click();
  await expect(figure).toContainText('Step 1 of 10', rendered);
});

for (const height of [844, 640])
  test(`on a phone ${height} px high, the caption and the buttons are visible with the drawing`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height });
    const figure = await openDiagram(page, 'aeron-cluster');
    const drawing = figure.locator('[data-layout]:visible');
    await drawing.evaluate((element) =>
      scrollBy({ top: element.getBoundingClientRect().top - 64, behavior: 'instant' }),
    );
    await expect(figure.getByRole('status')).toBeInViewport({ ratio: 1 });
    for (const name of ['Next', 'Reset']) await expect(button(figure, name)).toBeInViewport({ ratio: 1 });
    const [picture, next] = [(await drawing.boundingBox())!, (await button(figure, 'Next').boundingBox())!];
    expect((next.y - picture.y) / picture.height).toBeGreaterThan(height === 844 ? 1 : 0.7);

    const contents = (await button(page, 'On this page').and(page.locator('[popovertarget]')).boundingBox())!;
    const isOnTop = await figure.evaluate(
      (element, { x, y }) => element.contains(document.elementFromPoint(x + 10, y + 10)),
      contents,
    );
    expect(isOnTop).toBe(true);
  });

/**
 * Clicks Next `count` times. Returns for each step the button's position, and the labels that overlap or overflow
 * their box. test/course/live-diagrams.test.ts checks the same with estimated text widths.
 */
const stepThrough = (figure: Locator, count: number) =>
  button(figure, 'Next').evaluate(async (next: HTMLElement, count) => {
    const steps: { top: number; badLabels: string[] }[] = [];
    while (steps.length < count) {
      const svg = [...next.closest('[data-live-diagram]')!.querySelectorAll('[data-layout] > svg')].find(
        (svg) => svg.checkVisibility(),
      )!;
      const labels = [...svg.querySelectorAll('text')].filter(
        (text) => !text.closest('[data-motion="arrives"]'),
      );
      const badLabels = labels.filter((label, index) => {
        const box = label.getBoundingClientRect();
        const container = (
          label.parentElement!.querySelector(':scope > rect') ??
          label.parentElement!.querySelector(':scope > path') ??
          svg
        ).getBoundingClientRect();
        const middle = (box.top + box.bottom) / 2;
        const overlaps = labels.slice(0, index).some((other) => {
          const { left, right, top, bottom } = other.getBoundingClientRect();
          return left < box.right && box.left < right && top < middle && middle < bottom;
        });
        return overlaps || box.left < container.left || box.right > container.right;
      });
      steps.push({
        top: Math.round(next.getBoundingClientRect().top + scrollY),
        badLabels: badLabels.map(({ textContent }) => textContent),
      });
      next.click();
      await new Promise((resolve) => setTimeout(resolve));
    }
    return steps;
  }, count);

for (const [name, diagram] of Object.entries(diagrams))
  test(`${name}: the labels fit in every step, and Next stays in place`, async ({ page }) => {
    const figure = await openDiagram(page, name);
    for (const width of widths) {
      // Tall enough that the buttons don't stick to the bottom of the window.
      await page.setViewportSize({ width, height: 1_400 });
      await figure.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
      for (const { name: scenario, steps } of diagram.cases) {
        await button(figure, scenario).click();
        await expect(figure).toContainText(`Step 1 of`);
        const seen = await stepThrough(figure, steps.length);
        await expect(figure).not.toContainText(`Step 1 of`);
        expect(seen, `${scenario} at ${width} px`).toEqual(
          steps.map(() => ({ top: seen[0]!.top, badLabels: [] })),
        );
      }
      await button(figure, /^Crash /)
        .first()
        .click();
      await expectAccessibleLayout(page, selectorOf(name), name);
    }
  });

test.describe('Run with my solution', () => {
  const exercise = 'total-ordering/in-order-delivery';

  async function runWith(page: Page, code?: string): Promise<Locator> {
    if (code !== undefined) await storeBeforeLoad(page, savedCode(exercise, code));
    const runnerRequests = recordRequests(page, /lockstep-(saved-solution|answers)/);
    const figure = await openDiagram(page, 'sequencer');
    await button(figure, 'Lost message').click();
    expect(runnerRequests).toEqual([]);
    await button(figure, 'Run with my solution').click();
    return figure;
  }

  test('links to the exercise if there is no solution yet', async ({ page }) => {
    const figure = await runWith(page);
    await expect(figure.getByText('You haven’t saved a solution')).toBeVisible();
    await expect(figure.getByRole('link', { name: 'Open the exercise' })).toHaveAttribute(
      'href',
      new RegExp(`/exercises/${exercise}/`),
    );
  });

  test('runs the saved code, and still lets the reader crash a service', async ({ page }) => {
    const figure = await runWith(page, readReferenceSolution(exercise, repoRoot));
    await expect(figure.getByText('This run uses your solution.')).toBeVisible();
    await expect(figure.locator('[data-layout]:visible').getByText('your code')).toHaveCount(3);
    await button(figure, 'Crash Sequencer').click();
    await expect(figure.getByText(/^The sequencer crashes/)).toBeVisible();
    await button(figure, 'Skip to the outcome').click();
    await expect(figure.getByRole('status')).toContainText(/single point of failure.*the same result/);
  });

  test('shows the effect of a bug', async ({ page }) => {
    const figure = await runWith(
      page,
      readBuggySolutions(exercise, repoRoot).find(({ name }) => name === 'delivers-across-a-gap')!.text,
    );
    await expect(figure.getByText('This run uses your solution.')).toBeVisible();
    await button(figure, 'Skip to the outcome').click();
    await expect(figure.getByRole('status')).toContainText(/Replica 2 applied .*2 before .*1/);
    await button(figure, 'Run with the course’s solution').click();
    await expect(figure.getByText('The network drops #1')).toBeVisible();
  });
});
