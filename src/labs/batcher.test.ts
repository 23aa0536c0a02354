import { expect, it } from 'vitest';
import { createBatcher } from './batcher.ts';

it('batches the items that arrive during a call, and resolves each with its result', async () => {
  const batches: (readonly number[])[] = [];
  const finish: (() => void)[] = [];
  const double = createBatcher(async (items: readonly number[]) => {
    batches.push(items);
    await new Promise<void>((resolve) => finish.push(resolve));
    return items.map((item) => 2 * item);
  });
  const first = [1, 2].map(double);
  await Promise.resolve();
  const second = [3, 4, 5].map(double);
  expect(batches).toEqual([[1, 2]]);
  finish.shift()!();
  expect(await Promise.all(first)).toEqual([2, 4]);
  await new Promise(setImmediate);
  expect(batches).toEqual([
    [1, 2],
    [3, 4, 5],
  ]);
  finish.shift()!();
  expect(await Promise.all(second)).toEqual([6, 8, 10]);
});
