/**
 * Approximate character widths in the figures' font, as fractions of the font size. Other characters are as
 * wide as `n`.
 */
const widths: readonly (readonly [letters: RegExp, width: number])[] = [
  [/ /, 0.26],
  [/[Iijl’!',.:;·]/, 0.32],
  [/[frt()/[\]|]/, 0.4],
  [/[“”–\-{}]/, 0.52],
  [/[0-9BPRSZbdgpq#$&+=<>×−]/, 0.67],
  [/[ACDGHKNOQUVXY]/, 0.75],
  [/[wmM✓✗]/, 0.92],
  [/[W%@…→]/, 1.04],
];

const letters = new Map<string, number>();

function widthOfLetter(letter: string): number {
  let width = letters.get(letter);
  if (width === undefined)
    letters.set(letter, (width = widths.find(([pattern]) => pattern.test(letter))?.[1] ?? 0.61));
  return width;
}

/**
 * Estimates the width of a text in pixels. It can't be measured, because figures are also rendered on the
 * server.
 */
export const estimateTextWidthPx = (text: string, size = 12): number =>
  Array.from(text, widthOfLetter).reduce((sum, width) => sum + width, 0) * size;

/** Wraps text into lines of at most `width` pixels. A longer word gets its own line. */
export function wrapText(text: string, width: number, size: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`.trim();
    if (lines.length > 0 && estimateTextWidthPx(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
