import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createShortcutMatcher, exerciseShortcuts } from './shortcuts.ts';
import { createTypingGuard } from './shortcut-typing-guard.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The shortcuts that run on an exercise page when these keys are pressed, `gap` milliseconds apart. */
function triggeredBy(keys: Iterable<string>, gap: number): string[] {
  const guard = createTypingGuard();
  const match = createShortcutMatcher(exerciseShortcuts);
  const triggered: string[] = [];
  for (const key of keys) {
    const at = Date.now();
    guard.press(
      key,
      at,
      exerciseShortcuts.some(({ keys }) => keys.includes(key)),
    );
    const id = match({ key, at });
    if (id) guard.schedule(() => triggered.push(id), { focusesEditor: id === 'editor' });
    vi.advanceTimersByTime(gap);
  }
  vi.runAllTimers();
  return triggered;
}

it.each([0, 10, 50, 150, 500])('text with %i ms between characters never focuses the editor', (gap) => {
  for (const text of ['we count replicas', 'every replica', 'the end', 'We use the', 'мы e'])
    expect(triggeredBy(text, gap), text).not.toContain('editor');
  expect(triggeredBy(['w', 'Backspace', 'Shift', 'e', 'x'], gap)).toEqual([]);
});

it('dictated text triggers nothing, and typed text nothing after its first ordinary character', () => {
  expect(triggeredBy('then help', 5)).toEqual([]);
  expect(triggeredBy('we count replicas', 200)).toEqual([]);
});

it('deliberate shortcuts still work', () => {
  expect(triggeredBy('e', 0)).toEqual(['editor']);
  expect(triggeredBy('rhh', 150)).toEqual(['results', 'hint', 'hint']);
  expect(triggeredBy('gp', 0)).toEqual(['progress']);
  expect(triggeredBy('xe', 1_200)).toEqual(['editor']);
  expect(triggeredBy(['x', 'Escape', 'e', 'Control', 'a'], 0)).toEqual(['editor']);
});
