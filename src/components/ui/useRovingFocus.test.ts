import { expect, it } from 'vitest';
import { nextIndexInRow } from './useRovingFocus.ts';

it('wraps from the last tab to the first, and back', () => {
  expect(nextIndexInRow('ArrowRight', 2, 3)).toBe(0);
  expect(nextIndexInRow('ArrowLeft', 0, 3)).toBe(2);
});

it('ignores other keys', () => {
  expect(nextIndexInRow('ArrowDown', 0, 3)).toBeUndefined();
  expect(nextIndexInRow('Tab', 0, 3)).toBeUndefined();
});
