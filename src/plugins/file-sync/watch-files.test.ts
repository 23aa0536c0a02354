import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { watchFiles } from './watch-files.ts';

const id = 'a/b';
let file: string;
let reported: string[];

beforeEach(async () => {
  vi.useFakeTimers();
  file = 'old';
  reported = [];
  const changes = watchFiles(() => Promise.resolve(file));
  await changes.include(id);
  changes.subscribe((id) => reported.push(id));
});
afterEach(() => void vi.useRealTimers());

it('reports many writes in a row once, when they have stopped', async () => {
  for (let write = 0; write < 20; write++) {
    file = `${write}`;
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(reported).toEqual([]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(reported).toEqual([id]);
});

it('reports the next change as well', async () => {
  for (const text of ['one', 'two', 'three']) {
    file = text;
    await vi.advanceTimersByTimeAsync(1_000);
  }
  expect(reported).toEqual([id, id, id]);
});
