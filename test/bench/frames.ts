import type { Page } from '@playwright/test';
import { checkTarget } from './exit-code.ts';

/** The goal is 60 frames a second. This allows for a few dropped frames. */
const minimumFrameRate = 55;

export const median = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;

/**
 * Measures a playing page: its frames a second, and how much processor time the page's thread takes for each. That time
 * hardly depends on what else the machine does. Returns a line to print, and sets the exit code if the rate is too low.
 */
export async function framesIn(page: Page, count = 180): Promise<string> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const worked = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value;
  };
  const before = await worked();
  const spans = await page.evaluate(async (count) => {
    const spans: number[] = [];
    for (let last = performance.now(); spans.length < count;) {
      await new Promise(requestAnimationFrame);
      const now = performance.now();
      spans.push(now - last);
      last = now;
    }
    return spans;
  }, count);
  const busy = ((await worked()) - before) / spans.length;
  const average = spans.reduce((sum, span) => sum + span, 0) / spans.length;
  const rate = 1_000 / average;
  return `${rate.toFixed(1)} frames a second, ${busy.toFixed(1)} ms of work in each  at least ${minimumFrameRate}  ${checkTarget(rate >= minimumFrameRate)}`;
}
