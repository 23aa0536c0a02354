import type { Locator } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { diagrams } from '../../src/diagrams/index.ts';
import { lessonFiles, readSolution } from '../../src/grading/cli/catalogue.ts';
import { readMistakes } from '../../src/grading/cli/solution-patches.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { createVersionedStore } from '../../src/features/progress/versioned-store.ts';
import { createProgress } from '../../src/features/progress/progress.ts';
import { memoryStorage } from '../../src/features/progress/storage.ts';
import { expectTidy, widths } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { site } from './learner.ts';
import { lessonPath } from './paths.ts';
import { visit } from './visit.ts';

const browser = await ownBrowser();

function pathOf(name: string): string {
  const file = lessonFiles(root).find((each) =>
    readText(`${root}/${each}`).includes(`<LiveDiagram name="${name}"`),
  );
  if (!file) throw new Error(`No lesson has <LiveDiagram name="${name}" />.`);
  return lessonPath(file);
}

const raft = '[data-live-diagram="raft-log-replication"]';
const button = (figure: Locator, name: string) => figure.getByRole('button', { name, exact: true });

it('shows the first frame without JavaScript', async () => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await page.goto(site + pathOf('raft-log-replication'));
  expect(await page.locator(`${raft} [data-layout]:visible text`).allTextContents()).toEqual(
    expect.arrayContaining(['Server 1', 'Leader, term 1', 'replicates']),
  );
  expect(await page.locator(`${raft} button:visible`).count()).toBe(0);
});

it.each(['click', 'key'])(
  'loads on the first %s, which takes effect and keeps the focus',
  often,
  async (input) => {
    const { page, asked, problems } = await visit(browser, pathOf('raft-log-replication'), 'light');
    expect(asked.filter((url) => url.includes('lockstep-diagram'))).toEqual([]);
    // The diagram's code arrives only after the input.
    const { promise: pressed, resolve } = withResolver();
    await page.route(/lockstep-diagram/, (route) => pressed.then(() => route.continue()));
    const figure = page.locator(raft);
    await (input === 'click' ? button(figure, 'Next').click() : button(figure, 'Next').press('Enter'));
    resolve();
    await expect.poll(() => figure.innerText()).toContain('Step 2 of');
    expect(await figure.locator(':focus').innerText()).toBe('Next');
    expect(problems).toEqual([]);
  },
);

function withResolver() {
  let resolve = () => {};
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

it('judges a prediction, and lets the reader reach a goal with the keyboard', async () => {
  const page = await (await newReader(browser, { reducedMotion: 'reduce' })).newPage();
  await page.goto(site + pathOf('raft-log-replication'));
  await page.locator(raft).scrollIntoViewIfNeeded();
  const figure = page.locator(`${raft}:not(:has([data-still]))`);
  const press = async (...names: string[]) => {
    for (const name of names) await button(figure, name).press('Enter');
  };
  const caption = () => figure.getByRole('status').innerText();

  await press('Leader crashes', 'Next', 'Next', 'Yes');
  expect(await caption()).toContain('Not quite');
  await press('No majority rule', 'Next', 'Drop Append 3 from Server 1 to Server 2');
  expect(await figure.locator(':focus').innerText()).toBe('Next');
  await press('Drop Append 3 from Server 1 to Server 3', 'Crash Server 1');
  while (!(await caption()).includes('Outcome')) await page.keyboard.press('ArrowRight');
  expect(await caption()).toContain('You reached the goal');
  await press('Reset');
  expect(await figure.innerText()).toContain('Step 1 of 3');
});

/** Compares the real text with its surroundings. test/course/live-diagrams.test.ts has only estimated widths. */
const textProblems = (figure: Locator) =>
  figure.locator('[data-layout]:visible > svg').evaluate((svg) => {
    const texts = [...svg.querySelectorAll('text')].filter(
      (text) => !text.closest('[data-motion="arrives"]'),
    );
    return texts.flatMap((text, index) => {
      const own = text.getBoundingClientRect();
      const outer = (
        text.parentElement!.querySelector(':scope > rect') ??
        text.parentElement!.querySelector(':scope > path') ??
        svg
      ).getBoundingClientRect();
      const middle = (own.top + own.bottom) / 2;
      const collides = texts.slice(0, index).some((other) => {
        const { left, right, top, bottom } = other.getBoundingClientRect();
        return left < own.right && own.left < right && top < middle && middle < bottom;
      });
      return collides || own.left < outer.left || own.right > outer.right ? [text.textContent] : [];
    });
  });

const shown = Object.entries(diagrams).map(([name, diagram]) => ({ name, diagram }));
describe.each(shown)('$name', ({ name, diagram }) => {
  it.each(widths)('fits at %s pixels in every step, and Next stays in place', async (width) => {
    const context = await newReader(browser, { viewport: { width, height: 900 }, reducedMotion: 'reduce' });
    const page = await context.newPage();
    await page.goto(site + pathOf(name));
    const within = `[data-live-diagram="${name}"]`;
    await page.locator(within).scrollIntoViewIfNeeded();
    const figure = page.locator(`${within}:not(:has([data-still]))`);
    const next = button(figure, 'Next');
    for (const { name: scenario, steps } of diagram.cases) {
      await button(figure, scenario).click();
      const places = new Set<number>();
      for (const { at } of steps) {
        expect(await textProblems(figure), `${scenario} at ${at} ms`).toEqual([]);
        places.add(
          await next.evaluate((element) => Math.round(element.getBoundingClientRect().top + scrollY)),
        );
        await next.dispatchEvent('click');
      }
      expect(places.size).toBe(1);
    }
    await figure
      .getByRole('button', { name: /^Crash / })
      .first()
      .click();
    await expectTidy(page, within, name);
  });
});

describe('Run with my solution', () => {
  const exercise = 'total-ordering/in-order-delivery';
  async function open(code?: string) {
    const storage = memoryStorage();
    if (code !== undefined)
      createProgress(createVersionedStore(storage)).save(
        `exercise:${exercise}`,
        { '/in-order-delivery.ts': '' },
        { '/in-order-delivery.ts': code },
        { what: 'edited' },
      );
    const page = await (await newReader(browser, { reducedMotion: 'reduce' })).newPage();
    await page.addInitScript(
      (items) => items.forEach(([key, text]) => localStorage.setItem(key, text)),
      storage.keys().map((key) => [key, storage.getItem(key)!] as const),
    );
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    await page.goto(site + pathOf('sequencer'));
    await page.locator('[data-live-diagram="sequencer"]').scrollIntoViewIfNeeded();
    const figure = page.locator('[data-live-diagram="sequencer"]:not(:has([data-still]))');
    await button(figure, 'Lost message').click();
    expect(requested.filter((url) => /lockstep-(saved-solution|answers)/.test(url))).toEqual([]);
    await button(figure, 'Run with my solution').click();
    return figure;
  }

  it('links to the exercise if there is no solution yet', async () => {
    const figure = await open();
    await figure.getByText('You haven’t saved a solution').waitFor();
    expect(await figure.getByRole('link', { name: 'Open the exercise' }).getAttribute('href')).toContain(
      `/exercises/${exercise}/`,
    );
  });

  it('runs the saved code, and still lets the reader crash a service', async () => {
    const figure = await open(readSolution(exercise, root));
    await figure.getByText('This run uses your solution.').waitFor();
    expect(await figure.locator('[data-layout]:visible').getByText('your code').count()).toBe(3);
    await button(figure, 'Crash Sequencer').click();
    await figure.getByText(/^The sequencer crashes/).waitFor();
    await button(figure, 'Skip to the outcome').click();
    expect(await figure.getByRole('status').innerText()).toMatch(/single point of failure.*the same result/);
  });

  it('shows what a bug does', async () => {
    const figure = await open(
      readMistakes(exercise, root).find(({ name }) => name === 'delivers-across-a-gap')!.text,
    );
    await button(figure, 'Skip to the outcome').click();
    expect(await figure.getByRole('status').innerText()).toMatch(/Replica 2 applied .*2 before .*1/);
    await button(figure, 'Run with the course’s solution').click();
    await figure.getByText('The network drops #1').waitFor();
  });
});
