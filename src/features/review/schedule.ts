/** Spaced repetition for the review cards, using the FSRS algorithm (ts-fsrs). */
import { createEmptyCard, fsrs, Rating, type Card as FsrsCard } from 'ts-fsrs';
import { isCoreReviewKey } from '../course/core-review.ts';
import type { ReviewAttempt } from '../progress/progress-file.ts';
import { exerciseIdOfCard, isGeneratedQuestion, pseudorandomSortKey } from './card.ts';

export type ReviewHistory = Readonly<Record<string, readonly ReviewAttempt[]>>;

const hour = 3_600_000;
const day = 24 * hour;
/** A timestamp from before the course existed comes from a wrong clock. */
const courseStart = Date.UTC(2026, 0, 1);
/** Attempts closer together than this count once, because the answer is still fresh. */
const minIntervalMs = 8 * hour;
/**
 * A card is due from local midnight on its due date, but no sooner than `minIntervalMs` after the last
 * attempt.
 */
const isDue = ({ due, last_review: lastReview }: FsrsCard, now: number): boolean =>
  new Date(due).setHours(0, 0, 0, 0) <= now && (lastReview?.getTime() ?? 0) + minIntervalMs <= now;

/** Whole days and no fuzzing, so that the same attempts give the same schedule on every machine. */
const scheduler = fsrs({ enable_fuzz: false, enable_short_term: false, maximum_interval: 180 });

/**
 * A card's FSRS state, or undefined if it was never attempted. It's recomputed from the attempts each time,
 * so their origin and arrival order don't matter.
 */
export function memoryOf(reviews: readonly ReviewAttempt[] = [], now: number): FsrsCard | undefined {
  let memory: FsrsCard | undefined;
  let last = -Infinity;
  for (const { right, at } of reviews.toSorted((one, other) => one.at - other.at)) {
    // Allow a day of clock skew, and ignore later timestamps.
    const isPlausible = at >= courseStart && at <= now + day;
    if (!isPlausible) continue;
    if (!memory || at >= last + minIntervalMs) {
      memory = scheduler.next(memory ?? createEmptyCard(at), at, right ? Rating.Good : Rating.Again).card;
      last = at;
    }
    // We promise that a missed card returns tomorrow, but FSRS would wait several days if it was well known.
    if (!right) memory = { ...memory, due: new Date(at + day) };
  }
  return memory;
}

/** The IDs of previously attempted cards that are due. The core module's final review has no schedule. */
export const dueCards = (reviews: ReviewHistory, now: number): readonly string[] =>
  Object.keys(reviews).filter((card) => {
    const memory = memoryOf(reviews[card], now);
    return memory !== undefined && !isCoreReviewKey(card) && isDue(memory, now);
  });

/**
 * Picks up to five cards for a session: due cards first, least remembered first, and then new ones.
 *
 * @param available the IDs of the cards on topics that the learner has covered
 */
export function pickSessionCards(
  available: readonly string[],
  reviews: ReviewHistory,
  now: number,
): readonly string[] {
  const waiting = available
    .map((id) => ({ id, memory: memoryOf(reviews[id], now) }))
    .filter(({ memory }) => !memory || isDue(memory, now))
    .map(({ id, memory }) => ({
      id,
      isNew: memory === undefined,
      rank: memory
        ? scheduler.get_retrievability(memory, now, false)
        : // There are fewer generated questions than diffs, so they get priority.
          pseudorandomSortKey(id) / (isGeneratedQuestion(id) ? 4 : 1),
    }))
    .toSorted((one, other) => Number(one.isNew) - Number(other.isNew) || one.rank - other.rank);
  const chosen: string[] = [];
  while (chosen.length < 5 && waiting.length > 0) {
    // Interleave topics: prefer the chapters and exercises with the fewest cards chosen so far.
    const repetition = (id: string) =>
      chosen.filter((other) => chapterOf(other) === chapterOf(id)).length +
      10 * chosen.filter((other) => exerciseIdOfCard(other) === exerciseIdOfCard(id)).length;
    const next = waiting.reduce((best, each) =>
      each.isNew === best.isNew && repetition(each.id) < repetition(best.id) ? each : best,
    );
    chosen.push(next.id);
    waiting.splice(waiting.indexOf(next), 1);
  }
  return chosen;
}

const chapterOf = (card: string) => card.split('/')[0];

export interface TopicRecall {
  /** An exercise ID. All of an exercise's cards test the same topic. */
  readonly id: string;
  /** Whether the learner would probably answer its cards correctly today. */
  readonly isRemembered: boolean;
}

/** Estimates which of the reviewed topics the learner still remembers. */
export function recallByTopic(reviews: ReviewHistory, now: number): readonly TopicRecall[] {
  const recalls = new Map<string, number[]>();
  for (const [card, attempts] of Object.entries(reviews)) {
    const memory = memoryOf(attempts, now);
    if (!memory || isCoreReviewKey(card)) continue;
    const isRight = attempts.toSorted((one, other) => one.at - other.at).at(-1)!.right;
    const recall = isRight ? scheduler.get_retrievability(memory, now, false) : 0;
    recalls.set(exerciseIdOfCard(card), [...(recalls.get(exerciseIdOfCard(card)) ?? []), recall]);
  }
  return [...recalls].map(([id, recalls]) => ({
    id,
    isRemembered: recalls.reduce((sum, recall) => sum + recall, 0) / recalls.length >= 0.8,
  }));
}
