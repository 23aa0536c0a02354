import type { Steps } from '../../lib/data/generator-task.ts';

/**
 * Delta debugging: reduces a failing list until no single item can be removed (Zeller and Hildebrandt 2002,
 * "Simplifying and Isolating Failure-Inducing Input"). It tries halves before quarters, so a few runs remove
 * most of a long list.
 */
export function* ddmin<Item>(
  items: readonly Item[],
  fails: (items: readonly Item[]) => Steps<boolean>,
): Steps<readonly Item[]> {
  let remaining = items;
  let parts = 2;
  while (remaining.length > 0) {
    const size = Math.ceil(remaining.length / parts);
    const smaller = yield* removeOneChunk(remaining, size, fails);
    if (smaller) {
      remaining = smaller;
      parts = Math.max(parts - 1, 2);
    } else if (size === 1) break;
    else parts = Math.min(parts * 2, remaining.length);
  }
  return remaining;
}

function* removeOneChunk<Item>(
  items: readonly Item[],
  size: number,
  fails: (items: readonly Item[]) => Steps<boolean>,
): Steps<readonly Item[] | undefined> {
  for (let start = 0; start < items.length; start += size) {
    const rest = [...items.slice(0, start), ...items.slice(start + size)];
    if (yield* fails(rest)) return rest;
  }
  return undefined;
}
