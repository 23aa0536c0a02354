/** The widths of the letters of the picture’s font, in parts of its size. All others are as wide as an `n`. */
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
    letters.set(letter, (width = widths.find(([like]) => like.test(letter))?.[1] ?? 0.61));
  return width;
}

/** The width of a text in the picture’s font, which the server does not have. */
export const widthOf = (words: string, size = 12): number =>
  Array.from(words, widthOfLetter).reduce((sum, width) => sum + width, 0) * size;

/** The words in lines of at most this width, in pixels. A longer word has a line of its own. */
export function wrap(words: string, width: number, size: number): readonly string[] {
  const lines: string[] = [];
  for (const word of words.split(' ')) {
    const longer = `${lines.at(-1) ?? ''} ${word}`.trim();
    if (lines.length > 0 && widthOf(longer, size) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
