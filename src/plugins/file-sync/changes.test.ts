import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { watchFiles } from './changes.ts';

const id = 'a/b';
let file: string;
let told: string[];

beforeEach(async () => {
  vi.useFakeTimers();
  file = 'old';
  told = [];
  const changes = watchFiles(() => Promise.resolve(file));
  await changes.include(id);
  changes.subscribe((id) => told.push(id));
});
afterEach(() => void vi.useRealTimers());

it('reports many writes in a row once, when they have stopped', async () => {
  for (let write = 0; write < 20; write++) {
    file = `${write}`;
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(told).toEqual([]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(told).toEqual([id]);
});

it('reports the next change as well', async () => {
  for (const text of ['one', 'two', 'three']) {
    file = text;
    await vi.advanceTimersByTimeAsync(1_000);
  }
  expect(told).toEqual([id, id, id]);
});
