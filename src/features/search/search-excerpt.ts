/** A piece of text, marked if it matches the search. */
export interface HighlightSegment {
  readonly text: string;
  readonly marked: boolean;
}

type WordMatcher = (word: string) => boolean;

const word = /([\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)*)/u;

/** Splits a text into words and separators, and marks the matching words. */
export const highlightMatches = (text: string, isMatch: WordMatcher): readonly HighlightSegment[] =>
  text.split(word).map((text, index) => ({ text, marked: index % 2 === 1 && isMatch(text) }));

const leadingChars = 50;
const excerptLength = 150;

/** About two lines around the first matching word, cut at word boundaries. */
export function excerptAroundMatch(text: string, isMatch: WordMatcher): string {
  const pieces = text.split(word);
  const index = pieces.findIndex((text, index) => index % 2 === 1 && isMatch(text));
  const first = pieces.slice(0, Math.max(index, 0)).join('').length;
  const from = first <= leadingChars ? 0 : text.indexOf(' ', first - leadingChars) + 1;
  const to = text.length <= from + excerptLength ? text.length : text.lastIndexOf(' ', from + excerptLength);
  return `${from > 0 ? '… ' : ''}${text.slice(from, to)}${to < text.length ? ' …' : ''}`;
}
