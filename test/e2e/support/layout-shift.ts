import type { Page } from '@playwright/test';

interface LayoutShift {
  /** The layout shift score of Web Vitals. */
  readonly score: number;
  /** The elements that moved, with their old and new boxes. */
  readonly elements: string;
}

/** Records the layout shifts of the pages that are loaded from now on. Read them with `layoutShifts`. */
export const recordLayoutShifts = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    interface ShiftEntry extends PerformanceEntry {
      readonly value: number;
      readonly sources: readonly { node?: Node; previousRect: DOMRect; currentRect: DOMRect }[];
    }
    const shifts: LayoutShift[] = [];
    Object.assign(window, { shifts });
    // On a busy machine, Chromium paints a partly parsed page, and what moves then depends on where the parser paused.
    const untilParsed = new CSSStyleSheet();
    untilParsed.replaceSync('body { display: none }');
    document.adoptedStyleSheets = [untilParsed];
    document.addEventListener('readystatechange', () => untilParsed.replaceSync(''), { once: true });
    const box = ({ x, y, width, height }: DOMRect) => [x, y, width, height].map(Math.round).join(' ');
    const describe = (node?: Node) =>
      node instanceof Element ? (node.cloneNode(false) as Element).outerHTML : (node?.textContent ?? '');
    const isFixed = (node?: Node) => node instanceof Element && getComputedStyle(node).position === 'fixed';
    let height = innerHeight;
    new PerformanceObserver((list) => {
      for (const { value, sources } of list.getEntries() as ShiftEntry[]) {
        // A test that makes the window taller moves the elements that are fixed to its bottom.
        const wasResized = height !== innerHeight;
        height = innerHeight;
        if (wasResized && sources.every(({ node }) => isFixed(node))) continue;
        const elements = sources.map(
          ({ node, previousRect, currentRect }) =>
            `${describe(node).slice(0, 120)} from ${box(previousRect)} to ${box(currentRect)}`,
        );
        shifts.push({ score: value, elements: elements.join('; ') });
      }
    }).observe({ type: 'layout-shift', buffered: true });
  });

/** The layout shifts since the page began to load, or none if their total score is below `tolerance`. */
export async function layoutShifts(page: Page, tolerance = 0): Promise<readonly LayoutShift[]> {
  const shifts = await page.evaluate(() => (window as unknown as { shifts: readonly LayoutShift[] }).shifts);
  return shifts.reduce((sum, { score }) => sum + score, 0) < tolerance ? [] : shifts;
}
