import { describe, expect, it } from 'vitest';
import { createShortcutMatcher, keyLabel, lessonShortcuts } from './shortcuts.ts';

/** Presses keys 100 ms apart; a number is a longer pause. */
function press(...keys: (string | number)[]) {
  const match = createShortcutMatcher(lessonShortcuts);
  let at = 0;
  return keys.flatMap((key) => {
    if (typeof key === 'number') {
      at += key;
      return [];
    }
    return match({ key, at: (at += 100) }) ?? [];
  });
}

describe('shortcuts', () => {
  it.each(lessonShortcuts)('$description: $keys', ({ id, keys }) => {
    expect(press(...keys)).toEqual([id]);
  });

  it('work repeatedly', () => {
    expect(press('n', 'n', 'g', 'p', 'p')).toEqual(['next', 'next', 'progress', 'previous']);
  });

  it('wait for the second key, but not long', () => {
    expect(press('g', 1_000, 'p')).toEqual(['progress']);
    expect(press('g', 2_000, 'p')).toEqual(['previous']);
  });

  it('are not triggered by a part of another one', () => {
    expect(press('x', 'g', 'x', 'h')).toEqual([]);
    expect(press('g', 'n'), 'no shortcut begins with g, n, so n works by itself').toEqual(['next']);
    expect(press('g', 'g', 'p')).toEqual(['progress']);
  });

  it('have different keys, and none is the beginning of another', () => {
    const keys = lessonShortcuts.map(({ keys }) => keys.join(' '));
    for (const a of keys) expect(keys.filter((b) => `${b} `.startsWith(`${a} `))).toEqual([a]);
  });
});

describe('a key label', () => {
  it('is Command on Apple’s keyboards and Ctrl on others', () => {
    expect(
      ['MacIntel', 'macOS', 'iPhone', 'Win32', 'Linux x86_64', ''].map((on) => keyLabel('Mod', on)),
    ).toEqual(['Command', 'Command', 'Command', 'Ctrl', 'Ctrl', 'Ctrl']);
  });

  it('is the label on the key', () => {
    expect(['g', '?', 'Enter', 'ArrowLeft'].map((key) => keyLabel(key, 'Win32'))).toEqual([
      'G',
      '?',
      'Enter',
      '←',
    ]);
  });
});
