import { setTimeout as sleep } from 'node:timers/promises';

const timeoutMs = 180_000;
const intervalMs = 50;

/**
 * Polls until the result is neither null nor false. An error counts as not ready yet.
 *
 * @param what completes the timeout message: "waiting for …"
 * @throws Error after three minutes
 */
export async function pollUntil<Value>(
  what: string,
  poll: () => Promise<Value | null | false> | Value | null | false,
): Promise<Value> {
  const end = performance.now() + timeoutMs;
  let cause: unknown;
  while (performance.now() < end) {
    try {
      const result = await poll();
      if (result !== null && result !== false) return result;
    } catch (error) {
      cause = error;
    }
    await sleep(intervalMs);
  }
  throw new Error(`The lab timed out after ${timeoutMs / 1000} seconds waiting for ${what}.`, { cause });
}

export { sleep };

/** Fractional Unix milliseconds, comparable across processes. */
export const preciseUnixTimeMs = (): number => performance.timeOrigin + performance.now();
