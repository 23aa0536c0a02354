import type { Page } from '@playwright/test';

/** The CPU time of the page's main thread in each frame of an animation, in milliseconds. */
export async function cpuMsPerFrame(page: Page, count = 90): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const worked = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value;
  };
  const before = await worked();
  await page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
  }, count);
  return ((await worked()) - before) / count;
}

/** The baseline for the cluster lab: a plain script moves 200 SVG circles. */
export const playCircles = (page: Page): Promise<void> =>
  page.setContent(`<svg viewBox="0 0 800 600">${'<circle r="5"/>'.repeat(200)}</svg>
    <script>
      requestAnimationFrame(function move(now) {
        document.querySelectorAll('circle').forEach((circle, at) =>
          circle.setAttribute('transform', 'translate(' + ((now / 5 + at * 37) % 800) + ' ' + at * 3 + ')'));
        requestAnimationFrame(move);
      });
    </script>`);
