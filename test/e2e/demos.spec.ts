import type { Locator, Page } from '@playwright/test';
import { importDemos } from '../course/figure-definitions.ts';
import { faultHandlePositions } from '../../src/figures/demos/failing-seeds.ts';
import { lessonFiles } from '../../src/catalogue/catalogue.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { expectAccessibleLayout, widths } from './support/accessibility.ts';
import { hydrate } from './support/actions.ts';
import { expect, rendered, smoke, test } from './support/fixtures.ts';
import { button } from './support/locators.ts';
import { lessonPath } from './support/paths.ts';

const demos = await importDemos();

const embedded = lessonFiles(repoRoot).flatMap((file) =>
  [...readText(`${repoRoot}/${file}`).matchAll(/<Demo name="([^"]+)"/g)].map(([, name]) => ({
    name: name!,
    path: lessonPath(file),
  })),
);

/** The first demo with each kind of control: a prediction, a choice and a draggable handle. */
const samples = new Set(
  (['prediction', 'choice', 'fault'] as const).map((control) =>
    embedded.find(({ name }) => demos[name]![control])!,
  ),
);

for (const { name, path } of samples)
  for (const width of widths)
    test(`the ${name} demo works at ${width} px`, smoke, ({ page }) => playDemo(page, name, path, width));

// All demos share one component, and test/course/demos.test.ts checks each layout at both widths, so the others
// alternate between the widths. One test per chapter lets its lessons share the browser's cache.
const others = embedded.filter((demo) => !samples.has(demo));
for (const chapter of new Set(others.map(({ path }) => path.split('/')[0])))
  test(`the other demos in ${chapter} work`, async ({ page }) => {
    for (const [index, { name, path }] of others.entries())
      if (path.startsWith(`${chapter}/`))
        await test.step(name, () => playDemo(page, name, path, widths[index % 2]!));
  });

test('on a phone, the handle and the outcome stay on screen above a long sequence diagram', async ({
  page,
}) => {
  const { name, path } = embedded.find(({ name }) => name === 'commit-from-earlier-term')!;
  const { title, fault } = demos[name]!;
  await page.setViewportSize({ width: 390, height: 700 });
  const view = await openDemo(page, path, title);
  await view.getByRole('listitem').last().scrollIntoViewIfNeeded();
  await expect(view.getByText(title, { exact: true })).not.toBeInViewport();
  const handle = view.getByRole('slider', { name: fault!.label });
  await handle.press('End');
  await expect(handle).toBeInViewport();
  await expect(view.getByText('Ana’s booking survives.', { exact: true })).toBeInViewport();
});

test('compared scenarios hide their messages until the prediction is answered', async ({ page }) => {
  const { name, path } = embedded.find(({ name }) => name === 'stalled-aeron-election')!;
  const { title, prediction, choice, legend } = demos[name]!;
  const view = await openDemo(page, path, title);
  const messages = view.getByText(legend!.message!, { exact: true });
  const answer = button(view, prediction!.answers[0]!.answer);
  await expect(answer).toBeVisible();
  await expect(messages).toHaveCount(0);
  await answer.click();
  await button(view, choice!.actions[0]).click();
  await expect(messages.first()).toBeVisible();
});

test('the fix is shown on a run that failed without it', async ({ page }) => {
  const { name, path } = embedded.find(({ name }) => name === 'clock-read-during-replay')!;
  const { title, fault } = demos[name]!;
  const view = await openDemo(page, path, title);
  const handle = view.getByRole('slider', { name: fault!.label });
  for (const [key, outcome, at] of [
    ['Home', 'Ben keeps his seat', fault!.start],
    ['End', 'Ben loses his seat', fault!.to],
  ] as const) {
    await handle.press(key);
    await expect(view).toContainText(outcome);
    await button(view, 'Apply the fix').click();
    await expect(view).toContainText('Ben keeps his seat');
    await expect(handle).toHaveAttribute('aria-valuenow', String(at));
    await button(view, 'Remove the fix').click();
  }
});

/** Scrolls to a demo, which loads it, and returns its interactive version. */
async function openDemo(page: Page, path: string, title: string): Promise<Locator> {
  await page.goto(`./${path}`);
  await hydrate(page);
  const region = page.getByRole('region', { name: title, exact: true });
  await page.locator('[data-scene]', { has: region }).scrollIntoViewIfNeeded();
  return page.locator('[data-scene]:not(:has([data-still]))').locator(region);
}

/** Answers the prediction, moves the handle and applies the fix. The figure must stay in place throughout. */
async function playDemo(page: Page, name: string, path: string, width: number): Promise<void> {
  const demo = demos[name]!;
  const { prediction, choice, fault } = demo;
  await page.setViewportSize({ width, height: 900 });
  await page.goto(`./${path}`);
  await page.evaluate(() => document.fonts.ready);
  const region = page.getByRole('region', { name: demo.title, exact: true });
  const container = page.locator('[data-scene]', { has: region });
  const height = () => container.evaluate((element) => element.getBoundingClientRect().height);
  const serverRenderedHeight = await height();
  await hydrate(page);
  // A demo loads when the reader scrolls near it.
  await container.scrollIntoViewIfNeeded();
  const view = page.locator('[data-scene]:not(:has([data-still]))').locator(region);
  const expectText = (text: string) => expect(view).toContainText(text, rendered);
  await expectText(demo.description);
  expect
    .soft(await height(), `the height of ${name}, once it has loaded`)
    .toBeCloseTo(serverRenderedHeight, 0);
  if (demo.simplification) await expectText(demo.simplification);

  if (prediction) {
    // Pick a wrong answer on the wide page, and the right one on the narrow page.
    const isRight = width !== widths[0];
    const answer = prediction.answers.find((option) => (option.isRight ?? false) === isRight)!;
    for (const option of prediction.answers) await expect(button(view, option.answer)).toBeVisible();
    await button(view, answer.answer).press('Enter');
    await expect(view.locator(':focus')).toContainText(isRight ? '✓ Correct' : '✗ Not quite', rendered);
    await expectText(prediction.answers.find((option) => option.isRight)!.answer);
    await expectText(answer.reason);
  }
  if (choice) await button(view, choice.actions[0]).click();
  await expectText(demo.play({ at: fault?.start ?? 0, isFixed: false, seed: 0 }).headline);
  if (fault) {
    await expect(button(view, 'Apply the fix')).toHaveCount(0);
    await expect(view).not.toContainText('100 other runs');
  }

  const figureOffset = () =>
    view.evaluate((section) =>
      Math.round(
        section.querySelector('svg, section')!.getBoundingClientRect().top -
          section.getBoundingClientRect().top,
      ),
    );
  const initialOffset = await figureOffset();
  if (fault) {
    const handle = view.getByRole('slider', { name: fault.label });
    await handle.press('Home');
    await handle.getByText(fault.label).hover();
    await page.mouse.down();
    await page.mouse.move(width - 1, 400);
    await page.mouse.up();
    await expect(handle).not.toHaveAttribute('aria-valuenow', String(fault.from));
    await handle.press('Home');
    // One call for all positions, because there are dozens.
    const positions = await handle.evaluate(async (slider, count) => {
      const section = slider.closest('section')!;
      const seen: { value: number; offset: number }[] = [];
      while (seen.length < count) {
        const top = section.querySelector('svg, section')!.getBoundingClientRect().top;
        seen.push({
          value: Number(slider.getAttribute('aria-valuenow')),
          offset: Math.round(top - section.getBoundingClientRect().top),
        });
        slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
        await new Promise((resolve) => setTimeout(resolve));
      }
      return seen;
    }, faultHandlePositions(demo).length);
    expect(positions).toEqual(faultHandlePositions(demo).map((value) => ({ value, offset: initialOffset })));
  }
  if (demo.seedVariation !== undefined) {
    await expectText('Select a square to see that run.');
    const otherRuns = view.getByRole('slider', { name: 'other runs fail' });
    await otherRuns.press('ArrowRight');
    await button(view, 'Back to the first run').press('Enter');
    await expect(otherRuns).toBeFocused();
  }
  if (demo.precomputed.code !== '') {
    await button(view, 'Apply the fix').click();
    const last = fault ? faultHandlePositions(demo).at(-1)! : 0;
    const at = demo.play({ at: last, isFixed: false, seed: 0 }).isBroken ? last : fault!.start;
    await expectText(demo.play({ at, isFixed: true, seed: 0 }).headline);
    if (demo.seedVariation !== undefined) await expectText('All 100 other runs pass');
    if (!choice) expect(await figureOffset()).toBe(initialOffset);
  }
  await expectAccessibleLayout(page, '[data-scene]', name);
}
