/** A piece of text; marked if the reader has looked for it. */
export interface Piece {
  readonly text: string;
  readonly marked: boolean;
}

type IsMeant = (word: string) => boolean;

const word = /([\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)*)/u;

/** The words of a text, and what is between them. */
export const piecesOf = (text: string, isMeant: IsMeant): readonly Piece[] =>
  text.split(word).map((text, nth) => ({ text, marked: nth % 2 === 1 && isMeant(text) }));

const before = 50;
const shown = 150;

/** About two lines around the first word that was looked for, cut between words. */
export function excerptOf(text: string, isMeant: IsMeant): string {
  const pieces = text.split(word);
  const nth = pieces.findIndex((text, nth) => nth % 2 === 1 && isMeant(text));
  const first = pieces.slice(0, Math.max(nth, 0)).join('').length;
  const from = first <= before ? 0 : text.indexOf(' ', first - before) + 1;
  const to = text.length <= from + shown ? text.length : text.lastIndexOf(' ', from + shown);
  return `${from > 0 ? '… ' : ''}${text.slice(from, to)}${to < text.length ? ' …' : ''}`;
}
