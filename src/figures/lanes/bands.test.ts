import { expect, it } from 'vitest';
import { bandsFrom, eventsFrom, type LaneChange } from './bands.ts';

const changes: readonly LaneChange[] = [
  [8, 'ship'],
  [-5, 'pack'],
  [3, 'pack'],
  [6, undefined],
];

it('sorts states, merges equal ones, and clips them to the time axis', () => {
  expect(bandsFrom([0, 10], changes)).toMatchObject([
    { from: 0, to: 6, words: 'pack' },
    { from: 8, to: 10, words: 'ship' },
  ]);
});

it('keeps a repeated event', () => {
  expect(eventsFrom([-5, 10], changes)).toMatchObject([-5, 3, 8].map((from) => ({ from, isEvent: true })));
});
