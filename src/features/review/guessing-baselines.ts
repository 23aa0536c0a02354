import { guaranteeChoices, type ReviewCard } from './card.ts';

/**
 * A heuristic that guesses a card's answer without understanding the subject. Cards are chosen so that these
 * don't beat chance.
 */
export interface GuessingRule {
  readonly name: string;
  /** Whether it guesses that the change is buggy. */
  readonly suspects: (card: ReviewCard) => boolean;
}

const comparison = /[<>]=?(?= )|[!=]==/g;
const check = /&&|\|\||\?(?= )|\b(if|filter|find|some|every|includes|has|min|max)\b|[<>]=?(?= )|[!=]==/g;

const textOf = ({ lines }: ReviewCard, kind: 'removed' | 'added') =>
  lines
    .filter((line) => line.kind === kind)
    .map(({ text }) => text.replaceAll('=>', ''))
    .join('\n');
const found = (card: ReviewCard, kind: 'removed' | 'added', pattern: RegExp) =>
  textOf(card, kind).match(pattern) ?? [];

export const guessingRules: readonly GuessingRule[] = [
  {
    name: 'a removed check is wrong',
    suspects: (card) => found(card, 'removed', check).length > found(card, 'added', check).length,
  },
  {
    name: 'a changed comparison is wrong',
    suspects: (card) =>
      found(card, 'removed', comparison).sort().join() !== found(card, 'added', comparison).sort().join(),
  },
  {
    name: 'a longer function is wrong',
    suspects: (card) => textOf(card, 'added').length > textOf(card, 'removed').length,
  },
];

/** The fraction of the cards that a rule gets right. */
export const guessingRuleAccuracy = ({ suspects }: GuessingRule, cards: readonly ReviewCard[]): number =>
  cards.filter((card) => suspects(card) === (card.violation !== undefined)).length / cards.length;

/** How many words of a guarantee appear in the code. */
export function countSharedWords(lines: ReviewCard['lines'], guarantee: string): number {
  const code = lines.map(({ text }) => text.toLowerCase()).join('\n');
  const words = guarantee.toLowerCase().split(/\W+/);
  return words.filter((word) => word.length > 3 && code.includes(word)).length;
}

/** The accuracy on buggy cards of always choosing the guarantee with the highest `countOf`. */
function accuracyOfMax(
  cards: readonly ReviewCard[],
  countOf: (card: ReviewCard, guarantee: string) => number,
): number {
  const wrong = cards.filter(({ violation }) => violation);
  const found = wrong.filter((card) => {
    const counts = guaranteeChoices(card).map((guarantee) => countOf(card, guarantee));
    return guaranteeChoices(card)[counts.indexOf(Math.max(...counts))] === card.violation!.guarantee;
  });
  return found.length / wrong.length;
}

export const longestChoiceAccuracy = (cards: readonly ReviewCard[]): number =>
  accuracyOfMax(cards, (_, guarantee) => guarantee.length);

/** The accuracy of choosing the guarantee that shares the most words with the code. */
export const wordOverlapAccuracy = (cards: readonly ReviewCard[]): number =>
  accuracyOfMax(cards, ({ lines }, guarantee) => countSharedWords(lines, guarantee));
