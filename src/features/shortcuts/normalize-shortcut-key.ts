/** A native keyboard event or React's. */
type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>;

/** What these keys type on a US keyboard, without and with Shift. */
const punctuation: Readonly<Record<string, string>> = { Slash: '/?', Semicolon: ';:' };

/**
 * The key to compare with a shortcut. Use it instead of `event.key` for every shortcut that is a character.
 *
 * On a Latin layout (QWERTY, Dvorak, AZERTY) it is `event.key`, so a shortcut follows its letter. On a layout for
 * another script (Cyrillic, Greek, Arabic, Thai), it is what the same physical key types on a US keyboard.
 */
export function normalizeShortcutKey({ key, code, shiftKey }: KeyPress): string {
  if (!/^[\p{L}\p{M}\p{Nd}؟]+$/u.test(key) || /[\p{Script=Latin}0-9]/u.test(key)) return key;
  const character = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  if (character) return shiftKey ? character : character.toLowerCase();
  return punctuation[code]?.[Number(shiftKey)] ?? key;
}
