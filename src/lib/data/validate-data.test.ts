import { expect, test } from 'vitest';
import { freezeAndValidatePlainData } from './validate-data.ts';

test('reads each part of a value once, even if several parts share it', () => {
  let reads = 0;
  const shared = {
    get term() {
      return ++reads;
    },
  };

  expect(freezeAndValidatePlainData({ log: [shared], sent: [shared] }, 'state')).toBeUndefined();

  expect(reads).toBe(1);
  expect(Object.isFrozen(shared)).toBe(true);
});
