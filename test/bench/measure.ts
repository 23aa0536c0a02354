import type { Page } from '@playwright/test';
import type { Comparison } from './targets.ts';

export const median = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1]!;

/** The median of each side. They take turns, so that a busy moment of the machine affects both. */
export async function compare(
  rounds: number,
  measure: (side: keyof Comparison, round: number) => number | Promise<number>,
): Promise<Comparison> {
  const ours: number[] = [];
  const baseline: number[] = [];
  for (let round = 0; round < rounds; round++) {
    ours.push(await measure('ours', round));
    baseline.push(await measure('baseline', round));
  }
  return { ours: median(ours), baseline: median(baseline) };
}

/** Milliseconds of CPU time, which depend less on what else the machine does than those on the clock. */
export function cpuMs(work: () => unknown): number {
  const began = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1_000;
}

/** Types `text`, and returns the milliseconds until the text of an element under `selector` matches `pattern`. */
export async function typeUntil(
  page: Page,
  text: string,
  selector: string,
  pattern: RegExp,
): Promise<number> {
  const timing = await page.evaluateHandle(
    ([selector, pattern]) => {
      const timing = { typedAt: 0, ms: 0 };
      addEventListener('beforeinput', () => (timing.typedAt = performance.now()), {
        capture: true,
        once: true,
      });
      new MutationObserver((_, observer) => {
        if (![...document.querySelectorAll(selector)].some(({ textContent }) => pattern.test(textContent)))
          return;
        if (timing.typedAt > 0) timing.ms = performance.now() - timing.typedAt;
        observer.disconnect();
      }).observe(document.body, { subtree: true, childList: true, characterData: true });
      return timing;
    },
    [selector, pattern] as const,
  );
  await page.keyboard.insertText(text);
  const ms = await page.waitForFunction(({ ms }) => ms, timing, { polling: 100, timeout: 60_000 });
  // The work that follows an edit, such as starting a spare worker, would slow down the next measurement.
  await page.waitForTimeout(500);
  return ms.jsonValue();
}
