import type { ProgressData } from '../progress/progress-file.ts';
import { coreExercises } from './core-module.ts';

/**
 * The cards that the final review can have, in order. Any candidate card can be listed, in the deck or not. Read a
 * card before you add it: only one of its choices should be defensible, and its explanation, which is a test's hint,
 * has to make sense without that test's output.
 */
const candidates = [
  'state-machines/remove-nondeterminism#derives-the-id-from-the-seat-and-the-time',
  'raft/request-vote#changes-its-mind-for-a-longer-log',
  'events/event-sourced-order#computes-the-total-again',
  'total-ordering/in-order-delivery#returns-early-at-a-gap',
  'aeron-cluster/first-service#reads-the-clock/repaired',
  'events/ship-exactly-once#acknowledges-in-a-finally-block',
  'total-ordering/idempotent-consumer#commits-to-kafka-after-the-transaction',
  'raft/append-entries#promises-its-whole-log',
  'events/projection#refunds-from-the-current-city',
  'events/charge-once#reads-the-checkpoint-once',
];

/** The cards of the core module's final review: those whose exercise is on the core path. There can be none. */
export const coreReviewCards: readonly string[] = candidates.filter((card) =>
  coreExercises.some((exercise) => card.startsWith(`${exercise}#`)),
);

const prefix = 'core-module:';

/**
 * The name under which the answers to a card of the final review are stored. It differs from the card's ID, so that
 * an earlier answer to the same card on the review page doesn't count toward the score.
 */
export const coreReviewKey = (card: string): string => prefix + card;
export const isCoreReviewKey = (key: string): boolean => key.startsWith(prefix);

/** The cards of the final review, by the learner's first answer to each. Later answers don't change the score. */
export type CoreReviewResult = Readonly<Record<'correct' | 'missed' | 'unanswered', readonly string[]>>;

export function coreReviewResult(reviews: ProgressData['reviews'] = {}): CoreReviewResult {
  const firstAnswer = (card: string) => reviews[coreReviewKey(card)]?.toSorted((a, b) => a.at - b.at)[0];
  const cardsWhere = (right?: boolean) =>
    coreReviewCards.filter((card) => firstAnswer(card)?.right === right);
  return { correct: cardsWhere(true), missed: cardsWhere(false), unanswered: cardsWhere(undefined) };
}

/** Such as “8 of 10”. There's no score until every card has an answer. */
export function describeReviewScore({ correct, unanswered }: CoreReviewResult): string {
  if (coreReviewCards.length === 0) return 'no cards';
  if (unanswered.length === 0) return `${correct.length} of ${coreReviewCards.length}`;
  return unanswered.length === coreReviewCards.length ? 'not started' : 'unfinished';
}
