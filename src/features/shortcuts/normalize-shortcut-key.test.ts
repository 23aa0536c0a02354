import { expect, it } from 'vitest';
import { normalizeShortcutKey } from './normalize-shortcut-key.ts';

it.each([
  ['Russian', 'л', 'KeyK', false, 'k'],
  ['Russian', 'Т', 'KeyN', true, 'N'],
  ['Russian', '?', 'Digit7', true, '?'],
  ['Greek', 'ν', 'KeyN', false, 'n'],
  ['Hebrew', 'ק', 'KeyE', false, 'e'],
  ['Arabic', 'لا', 'KeyB', false, 'b'],
  ['Arabic', '؟', 'Slash', true, '?'],
  ['Persian', '۳', 'Digit3', false, '3'],
  ['Thai', 'ื', 'KeyN', false, 'n'],
  ['Korean', 'ㅏ', 'KeyK', false, 'k'],
  ['Dvorak', 'n', 'KeyL', false, 'n'],
  ['Dvorak', '.', 'KeyE', false, '.'],
  ['AZERTY', 'z', 'KeyW', false, 'z'],
  ['AZERTY', ',', 'KeyM', false, ','],
  ['AZERTY', 'é', 'Digit2', false, 'é'],
  ['BÉPO', 'è', 'KeyT', false, 'è'],
  ['any layout', 'Enter', 'Enter', false, 'Enter'],
  ['any layout', 'Dead', 'KeyE', false, 'Dead'],
  ['an on-screen keyboard', 'л', '', false, 'л'],
])('%s: %s on %s (Shift: %s) is the shortcut %s', (_, key, code, shiftKey, expected) => {
  expect(normalizeShortcutKey({ key, code, shiftKey })).toBe(expected);
});
