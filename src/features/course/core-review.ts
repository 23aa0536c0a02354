import type { ProgressData } from '../progress/progress-file.ts';
import { coreExercises, coreLessons, coreParts } from './core-module.ts';

/** A card's ID starts with its exercise or, for a situation, with its lesson. */
export const cardsOf = (sources: readonly string[], cards: readonly string[]): readonly string[] =>
  cards.filter((card) => sources.some((source) => card.startsWith(`${source}#`)));

const ordering = 'total-ordering/choosing-an-ordering-design';
const architecture = 'events/choosing-an-event-architecture';

/** Each scored situation, and the lesson on the design that it's about. Their text is in review/situations.ts. */
const lessonOfSituation: Readonly<Record<string, string>> = {
  [`${ordering}#card-approvals`]: 'total-ordering/quorums-and-commit',
  [`${architecture}#credit-limits`]: 'events/event-sourcing',
  [`${ordering}#fraud-checks`]: 'total-ordering/external-ordered-queues',
  [`${architecture}#loan-history`]: 'events/event-sourcing',
  [`${ordering}#two-servers`]: 'total-ordering/atomic-broadcast-with-a-sequencer',
  [`${architecture}#payment-search`]: 'events/cqrs',
};

export const scoredSituations = cardsOf(coreLessons, Object.keys(lessonOfSituation));

/** Each is shown in its lesson, whether or not that's on the core path. */
export const practiceSituations: readonly string[] = [
  `${ordering}#price-quotes`,
  `${architecture}#payout-details`,
  `${ordering}#two-sites`,
  `${architecture}#matching-engine`,
  `${ordering}#expense-budgets`,
  `${architecture}#profile-outage`,
];

/**
 * Any candidate card can be listed, in the deck or not. Read a card before you add it: only one of its choices should
 * be defensible, and its explanation, which is a test's hint, has to make sense without that test's output.
 */
export const codeCards = cardsOf(coreExercises, [
  'state-machines/remove-nondeterminism#derives-the-id-from-the-seat-and-the-time',
  'raft/request-vote#changes-its-mind-for-a-longer-log',
  'events/event-sourced-order#computes-the-total-again',
  'aeron-cluster/first-service#reads-the-clock/repaired',
  'events/ship-exactly-once#acknowledges-in-a-finally-block',
  'total-ordering/idempotent-consumer#commits-to-kafka-after-the-transaction',
]);

/** The whole review until version 1.1. A learner who finished it keeps that score. */
export const earlierReviewCards = cardsOf(coreExercises, [
  ...codeCards,
  'total-ordering/in-order-delivery#returns-early-at-a-gap',
  'raft/append-entries#promises-its-whole-log',
  'events/projection#refunds-from-the-current-city',
  'events/charge-once#reads-the-checkpoint-once',
]);

/** The scored cards of the core module's final review, in order. On an owner's core path, there can be none. */
export const coreReviewCards: readonly string[] = [...scoredSituations, ...codeCards];

/** The subject under which a scored card's result is reported. */
export function subjectOfCard(card: string): string {
  const lessons = coreParts.flatMap((part) => part.lessons);
  const own = lessons.find(({ id, exercises }) => cardsOf([id, ...exercises], [card]).length > 0)!;
  return (lessons.find(({ id }) => id === lessonOfSituation[card]) ?? own).subject;
}

const prefix = 'core-module:';

/**
 * The name under which the answers to a situation or a card of the final review are stored. It differs from the card's
 * ID, so that an earlier answer to the same card on the review page doesn't count toward the score.
 */
export const coreReviewKey = (card: string): string => prefix + card;
export const isCoreReviewKey = (key: string): boolean => key.startsWith(prefix);

/** Some `cards`, divided by the learner's first answer to each. Later answers don't change the score. */
export type FirstAnswers = Readonly<Record<'cards' | 'correct' | 'missed' | 'unanswered', readonly string[]>>;

/** The answers to the cards that make up this learner's score. */
export interface CoreReviewResult extends FirstAnswers {
  /** The situations that aren't among those cards. */
  readonly unscored: FirstAnswers;
}

export function coreReviewResult(reviews: ProgressData['reviews'] = {}): CoreReviewResult {
  const firstAnswer = (card: string) => reviews[coreReviewKey(card)]?.toSorted((a, b) => a.at - b.at)[0];
  const answeredAt = (card: string) => firstAnswer(card)?.at ?? Infinity;
  function firstAnswers(cards: readonly string[]): FirstAnswers {
    const cardsWhere = (right?: boolean) => cards.filter((card) => firstAnswer(card)?.right === right);
    return { cards, correct: cardsWhere(true), missed: cardsWhere(false), unanswered: cardsWhere(undefined) };
  }
  // On an owner's path, both reviews can have the same code cards. But today's starts with the situations.
  const startedAt = Math.min(...scoredSituations.map(answeredAt));
  const hasFinishedEarlierReview =
    earlierReviewCards.length > 0 && earlierReviewCards.every((card) => answeredAt(card) < startedAt);
  const scored = hasFinishedEarlierReview ? earlierReviewCards : coreReviewCards;
  const unscored = [...scoredSituations, ...practiceSituations].filter((card) => !scored.includes(card));
  return { ...firstAnswers(scored), unscored: firstAnswers(unscored) };
}

/** Such as “8 of 12”. There's no score until every card has an answer. */
export function describeReviewScore({ cards, correct, unanswered }: FirstAnswers): string {
  if (cards.length === 0) return 'no cards';
  if (unanswered.length === 0) return `${correct.length} of ${cards.length}`;
  return unanswered.length === cards.length ? 'not started' : 'unfinished';
}
