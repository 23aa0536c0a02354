import { promisesOf, type Card } from './card.ts';

/** Judges a card without knowing anything of the subject. */
export interface BlindRule {
  readonly name: string;
  /** Whether it takes the change for wrong. */
  readonly suspects: (card: Card) => boolean;
}

const comparison = /[<>]=?(?= )|[!=]==/g;
const check = /&&|\|\||\?(?= )|\b(if|filter|find|some|every|includes|has|min|max)\b|[<>]=?(?= )|[!=]==/g;

const textOf = ({ lines }: Card, kind: 'gone' | 'come') =>
  lines
    .filter((line) => line.kind === kind)
    .map(({ text }) => text.replaceAll('=>', ''))
    .join('\n');
const found = (card: Card, kind: 'gone' | 'come', pattern: RegExp) => textOf(card, kind).match(pattern) ?? [];

export const blindRules: readonly BlindRule[] = [
  {
    name: 'a removed check is wrong',
    suspects: (card) => found(card, 'gone', check).length > found(card, 'come', check).length,
  },
  {
    name: 'a changed comparison is wrong',
    suspects: (card) =>
      found(card, 'gone', comparison).sort().join() !== found(card, 'come', comparison).sort().join(),
  },
  {
    name: 'a longer function is wrong',
    suspects: (card) => textOf(card, 'come').length > textOf(card, 'gone').length,
  },
];

/** The share of the cards that a rule judges rightly. */
export const shareRight = ({ suspects }: BlindRule, cards: readonly Card[]): number =>
  cards.filter((card) => suspects(card) === (card.breaks !== undefined)).length / cards.length;

/** How many words of a promise are in the code. */
export function wordsIn(lines: Card['lines'], promise: string): number {
  const code = lines.map(({ text }) => text.toLowerCase()).join('\n');
  const words = promise.toLowerCase().split(/\W+/);
  return words.filter((word) => word.length > 3 && code.includes(word)).length;
}

/** The share of the broken promises that a reader finds who chooses the answer with the most of something. */
function shareOfMost(cards: readonly Card[], countOf: (card: Card, promise: string) => number): number {
  const wrong = cards.filter(({ breaks }) => breaks);
  const found = wrong.filter((card) => {
    const counts = promisesOf(card).map((promise) => countOf(card, promise));
    return promisesOf(card)[counts.indexOf(Math.max(...counts))] === card.breaks!.promise;
  });
  return found.length / wrong.length;
}

export const shareLongest = (cards: readonly Card[]): number =>
  shareOfMost(cards, (_, promise) => promise.length);

/** Who understands nothing may choose the promise that sounds most like the code. */
export const shareMostLikeCode = (cards: readonly Card[]): number =>
  shareOfMost(cards, ({ lines }, promise) => wordsIn(lines, promise));
