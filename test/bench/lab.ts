import type { Browser, Page } from '@playwright/test';
import { labPath, labHash } from '../../src/systems/raft/lab-link.ts';
import { clusterLab, playButton, timeSlider } from '../e2e/support/locators.ts';
import { median } from './measure.ts';

/** Seven servers, and a client with many requests: about two hundred messages on their way at a time. */
const crowd = [
  'seed 1',
  'nodes n1 n2 n3 n4 n5 n6 n7',
  'latency 60ms to 90ms',
  'at 20ms fire election of n1',
  ...Array.from({ length: 200 }, (_, at) => `at ${500 + at * 10}ms client c sends add x 1 to n1`),
  'until 3s',
].join('\n');

/** Opens the lab with a crowded run, and starts to play it. */
export async function playLab(page: Page, origin: string): Promise<void> {
  await page.goto(origin + labPath + labHash({ scenario: crowd, event: 3_500 }));
  const lab = clusterLab(page);
  // The lab's default run has fewer servers.
  await lab.getByRole('button', { name: /^n7\b/ }).first().waitFor();
  // This appears once the whole run has been simulated.
  await lab.getByText('All invariants hold.').waitFor();
  await playButton(lab).click();
}

/**
 * The median of the longest task, in milliseconds, while the lab loads in a lesson, on a phone with a quarter of this
 * machine's speed.
 */
export async function longestWhileTheLabComes(browser: Browser, url: string, runs: number): Promise<number> {
  const longest: number[] = [];
  for (let run = 0; run < runs; run++) {
    const page = await browser.newPage({ viewport: { width: 390, height: 844 }, serviceWorkers: 'block' });
    longest.push(await longestTask(page, url));
    await page.close();
  }
  return median(longest);
}

async function longestTask(page: Page, url: string): Promise<number> {
  await page.goto(url, { waitUntil: 'networkidle' });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.evaluate(() => {
    const tasks: number[] = [0];
    Object.assign(window, { tasks });
    new PerformanceObserver((list) =>
      tasks.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({
      type: 'longtask',
    });
    document.querySelector('[data-lab]')!.scrollIntoView();
  });
  await timeSlider(page).first().waitFor({ state: 'attached' });
  await page.waitForTimeout(1_500);
  return page.evaluate(() => Math.max(...(window as unknown as { tasks: number[] }).tasks));
}
