import { expect, it } from 'vitest';
import { indexAfterNavigationKey } from './Tabs.tsx';

it('wraps from the last tab to the first, and back', () => {
  expect(indexAfterNavigationKey('ArrowRight', 2, 3)).toBe(0);
  expect(indexAfterNavigationKey('ArrowLeft', 0, 3)).toBe(2);
});

it('ignores other keys', () => {
  expect(indexAfterNavigationKey('ArrowDown', 0, 3)).toBeUndefined();
  expect(indexAfterNavigationKey('Tab', 0, 3)).toBeUndefined();
});
