import { describe, expect, it } from 'vitest';
import { demos } from '../../src/demos/index.ts';
import { placesOf } from '../../src/demos/seeds.ts';
import { lessonFiles } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { expectTidy, widths } from './axe.ts';
import { newReader, often, ownBrowser } from './browser.ts';
import { site, taken } from './learner.ts';
import { lessonPath } from './paths.ts';

const browser = await ownBrowser();

const shown = lessonFiles(root).flatMap((file) =>
  [...readText(`${root}/${file}`).matchAll(/<Demo name="([^"]+)"/g)].map(([, name]) => ({
    name: name!,
    path: lessonPath(file),
  })),
);

/** Each commit tries the first demo of each kind, and the nightly run tries all of them. */
const samples = new Set(
  (['bet', 'fork', 'move'] as const).map((part) => shown.find(({ name }) => demos[name]![part])!.name),
);

describe.each(shown)('the demo $name', ({ name, path }) => {
  const demo = demos[name]!;
  const { bet, fork, move } = demo;
  it.each(widths)(
    'is answered, dragged and fixed at %s pixels, and its lanes stay in place',
    samples.has(name) ? often : {},
    async (width) => {
      const context = await newReader(browser, { viewport: { width, height: 900 }, reducedMotion: 'reduce' });
      const page = await context.newPage();
      await page.goto(site + path, { waitUntil: 'load' });
      await taken(page);
      const region = page.getByRole('region', { name: demo.title ?? demo.story, exact: true });
      // A demo further down its lesson loads when the reader gets near it.
      await page.locator('[data-scene]', { has: region }).scrollIntoViewIfNeeded();
      const view = page.locator('[data-scene]:not(:has([data-still]))').locator(region);
      const button = (name: string) => view.getByRole('button', { name, exact: true });
      const shows = (text: string) => expect.poll(() => view.innerText()).toContain(text);
      await shows(demo.story);
      if (demo.removed) await shows(demo.removed);

      if (bet) {
        // The wide page gets a wrong answer, and the narrow one the right answer.
        const isRight = width !== widths[0];
        const answer = bet.answers.find((each) => (each.isRight ?? false) === isRight)!;
        for (const each of bet.answers) await button(each.answer).waitFor();
        await button(answer.answer).press('Enter');
        await expect
          .poll(() => view.locator(':focus').innerText())
          .toContain(isRight ? '✓ Correct' : '✗ Not quite');
        await shows(bet.answers.find((each) => each.isRight)!.answer);
        await shows(answer.reason);
      }
      if (fork) await button(fork.deeds[0]).click();
      await shows(demo.play({ at: move?.start ?? 0, hasLine: false, night: 0 }).headline);

      const place = () =>
        view.evaluate((section) => {
          const { top } = section.querySelector('svg')!.getBoundingClientRect();
          return Math.round(top - section.getBoundingClientRect().top);
        });
      const before = await place();
      if (move) {
        const handle = view.getByRole('slider', { name: move.label });
        await handle.press('Home');
        await handle.getByText(move.label).hover();
        await page.mouse.down();
        await page.mouse.move(width - 1, 400);
        await page.mouse.up();
        expect(
          Number(await handle.getAttribute('aria-valuenow')),
          'after a drag to the right',
        ).toBeGreaterThan(move.from);
        await handle.press('Home');
        for (const at of placesOf(demo)) {
          expect(await handle.getAttribute('aria-valuenow')).toBe(String(at));
          expect(await place(), `moved to ${at}`).toBe(before);
          await handle.press('ArrowRight');
        }
      }
      if (demo.made.code !== '') {
        await button('Apply the fix').click();
        await shows(demo.play({ at: move ? placesOf(demo).at(-1)! : 0, hasLine: true, night: 0 }).headline);
        if (demo.nights !== undefined) await shows('All 100 other runs pass');
        if (!fork) expect(await place()).toBe(before);
      }
      await expectTidy(page, '[data-scene]', name);
    },
  );
});
