/** Measures the timeline's labels with the site's fonts, in every run that the course draws. */
import type { Page } from '@playwright/test';
import type { Time } from '../../src/sim/index.ts';
import { printedRuns, storedRuns, type DisplayedRun } from '../course/displayed-runs.ts';
import { expect, test } from './support/fixtures.ts';
import type { TimelinePageProps } from './support/timeline-page.entry.tsx';
import { showTimeline } from './support/timeline-page.ts';

test('timeline labels are legible on a phone, in a text column and in a live example', async ({ page }) => {
  const runs = [...storedRuns().map(([name, run]) => [name, run()] as const), ...(await printedRuns())];
  await page.setViewportSize({ width: 1200, height: 1000 });
  await showTimeline(page, runs[0]![1]);
  for (const width of [358, 648, 1113]) {
    const initially: string[] = [];
    const afterSeeking = new Map<string, string>();
    for (const [name, run] of runs) {
      const end = Math.max(run.until, run.trace.events.at(-1)?.at ?? 0);
      for (const { at, problems } of await inspectLabels(page, run, width, [
        undefined,
        0,
        end / 3,
        end / 2,
      ])) {
        if (at === undefined) initially.push(...problems.map((problem) => `${name}: ${problem}`));
        else if (problems.length > 0) afterSeeking.set(name, `${name}, ${at} ms: ${problems[0]}`);
      }
    }
    expect.soft(initially, `${width} px`).toEqual([]);
    expect
      .soft(afterSeeking.size, [`${width} px`, ...afterSeeking.values()].join('\n'))
      .toBeLessThanOrEqual(runs.length / 20);
  }
});

interface Inspection {
  readonly at: Time | undefined;
  /** Labels that overlap, are covered by a shape, or are clipped. */
  readonly problems: readonly string[];
}

/** @param times where to put the playhead; undefined for its initial position */
const inspectLabels = (
  page: Page,
  { trace, until }: DisplayedRun,
  width: number,
  times: readonly (Time | undefined)[],
): Promise<readonly Inspection[]> =>
  // Playwright transfers a string much faster than an object with thousands of events.
  page.evaluate(
    async ({ text, width, times }) => {
      const run = JSON.parse(text) as TimelinePageProps;
      const { show } = window as unknown as { show: (page: TimelinePageProps) => void };
      const column = document.querySelector('main')!;

      /** @param layer the column headers or the body; on a phone, the body scrolls under the headers */
      function problemsIn(layer: Element): string[] {
        const frame = layer.getBoundingClientRect();
        const walker = document.createTreeWalker(layer, NodeFilter.SHOW_TEXT);
        const texts: { label: string; element: Element; box: DOMRect }[] = [];
        while (walker.nextNode()) {
          const text = walker.currentNode as Text;
          const element = text.parentElement!;
          const range = document.createRange();
          range.selectNodeContents(text);
          const box = range.getBoundingClientRect();
          // Text for screen readers is clipped on purpose.
          if (box.width === 0 || getComputedStyle(element).position === 'absolute') continue;
          // Glyphs are shorter than their line box.
          const inset = box.height * 0.16;
          const letters = new DOMRect(box.x, box.y + inset, box.width, box.height - 2 * inset);
          texts.push({ label: text.data, element, box: letters });
        }
        const overlap = (one: DOMRect, other: DOMRect) =>
          Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
          Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
        const isWithin = (box: DOMRect) =>
          box.left > frame.left - 1 &&
          box.right < frame.right + 1 &&
          box.top > frame.top - 1 &&
          box.bottom < frame.bottom + 1;
        const shapes = [...layer.querySelectorAll('rect, path')].filter((shape) => {
          const { fill, opacity, visibility } = getComputedStyle(shape);
          return fill !== 'none' && opacity === '1' && visibility === 'visible';
        });
        return texts.flatMap(({ label, element, box }, index) => {
          const others = texts.slice(index + 1).filter((other) => overlap(box, other.box));
          const isCovered = shapes.some(
            (shape) =>
              element.compareDocumentPosition(shape) & Node.DOCUMENT_POSITION_FOLLOWING &&
              overlap(box, shape.getBoundingClientRect()),
          );
          return [
            ...others.map((other) => `“${label}” overlaps “${other.label}”`),
            ...(isWithin(box) ? [] : [`“${label}” is clipped`]),
            ...(isCovered ? [`“${label}” is covered`] : []),
          ];
        });
      }

      const inspections: Inspection[] = [];
      column.style.maxWidth = `${width}px`;
      column.style.padding = '0';
      for (const at of times) {
        show({ ...run, ...(at !== undefined && { at }) });
        const time = document.querySelector('[role="slider"]')!;
        if (at !== undefined) {
          time.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
          await new Promise((resolve) => setTimeout(resolve));
        }
        inspections.push({ at, problems: [...time.parentElement!.children].flatMap(problemsIn) });
      }
      return inspections;
    },
    { text: JSON.stringify({ trace, until }), width, times },
  );
