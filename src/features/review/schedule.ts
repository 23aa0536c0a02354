import { createEmptyCard, fsrs, Rating, type Card as Memory } from 'ts-fsrs';
import type { Review } from '../progress/progress-file.ts';
import { exerciseOf, isQuestion, shuffled } from './card.ts';

export type Reviews = Readonly<Record<string, readonly Review[]>>;

const hour = 3_600_000;
const day = 24 * hour;
/** No card is older than the course, so an earlier time is that of a wrong clock. */
const firstEdition = Date.UTC(2026, 0, 1);
/** After this time without a look at it, nobody still has the answer before their eyes. */
const restMs = 8 * hour;
/**
 * A day begins at midnight: who judged a card on Monday at half past eleven in the evening finds it on Tuesday at half past seven.
 */
const isDue = ({ due, last_review: last }: Memory, now: number): boolean =>
  new Date(due).setHours(0, 0, 0, 0) <= now && (last?.getTime() ?? 0) + restMs <= now;

/** Whole days, and no chance: the same reviews give the same schedule on every machine. */
const scheduler = fsrs({ enable_fuzz: false, enable_short_term: false, maximum_interval: 180 });

/**
 * What the learner remembers of a card; undefined if it was never judged. It is calculated from the reviews each time, so it does
 * not matter which tab or machine they come from, and when.
 */
function memoryOf(reviews: readonly Review[] = [], now: number): Memory | undefined {
  let memory: Memory | undefined;
  let last = -Infinity;
  for (const { right, at } of reviews.toSorted((one, other) => one.at - other.at)) {
    // Another machine may be a little ahead. A time beyond that says nothing: the card comes back.
    const isPlausible = at >= firstEdition && at <= now + day;
    if (!isPlausible || at < last + restMs) continue;
    memory = scheduler.next(memory ?? createEmptyCard(at), at, right ? Rating.Good : Rating.Again).card;
    last = at;
  }
  return memory;
}

/** When the card comes back, in milliseconds since 1970; undefined if it was never judged. */
export const dueAt = (reviews: readonly Review[] | undefined, now: number): number | undefined =>
  memoryOf(reviews, now)?.due.getTime();

/** The cards that the learner has judged before, and that have come back. */
export const cameBack = (reviews: Reviews, now: number): readonly string[] =>
  Object.keys(reviews).filter((card) => {
    const memory = memoryOf(reviews[card], now);
    return memory !== undefined && isDue(memory, now);
  });

/**
 * The cards for now. Those that are due come first, and of them the ones that the learner has nearly forgotten. The others
 * are new. However many have waited, there are only as many as fit into three minutes.
 *
 * @param met the ids of all cards about what the learner has met
 */
export function cardsFor(
  met: readonly string[],
  reviews: Reviews,
  now: number,
  count = 5,
): readonly string[] {
  const waiting = met
    .map((id) => ({ id, memory: memoryOf(reviews[id], now) }))
    .filter(({ memory }) => !memory || isDue(memory, now))
    .map(({ id, memory }) => ({
      id,
      isNew: memory === undefined,
      rank: memory
        ? scheduler.get_retrievability(memory, now, false)
        : // There are fewer questions, so they come earlier.
          shuffled(id) / (isQuestion(id) ? 4 : 1),
    }))
    .toSorted((one, other) => Number(one.isNew) - Number(other.isNew) || one.rank - other.rank);
  const chosen: string[] = [];
  while (chosen.length < count && waiting.length > 0) {
    // Mixed from all chapters: a chapter has its second card when each of the others has had one.
    const met = (id: string) =>
      chosen.filter((other) => chapterOf(other) === chapterOf(id)).length +
      10 * chosen.filter((other) => exerciseOf(other) === exerciseOf(id)).length;
    const next = waiting.reduce((best, each) =>
      each.isNew === best.isNew && met(each.id) < met(best.id) ? each : best,
    );
    chosen.push(next.id);
    waiting.splice(waiting.indexOf(next), 1);
  }
  return chosen;
}

const chapterOf = (card: string) => card.split('/')[0];

export interface Idea {
  /** An exercise. Its cards ask for the same idea. */
  readonly id: string;
  /** Whether the learner would probably judge its cards rightly today. */
  readonly isRemembered: boolean;
}

/** What the learner remembers, and what is slipping, of all that the cards have asked for. */
export function ideasOf(reviews: Reviews, now: number): readonly Idea[] {
  const recalls = new Map<string, number[]>();
  for (const [card, those] of Object.entries(reviews)) {
    const memory = memoryOf(those, now);
    if (!memory) continue;
    const isRight = those.toSorted((one, other) => one.at - other.at).at(-1)!.right;
    const recall = isRight ? scheduler.get_retrievability(memory, now, false) : 0;
    recalls.set(exerciseOf(card), [...(recalls.get(exerciseOf(card)) ?? []), recall]);
  }
  return [...recalls].map(([id, recalls]) => ({
    id,
    isRemembered: recalls.reduce((sum, recall) => sum + recall, 0) / recalls.length >= 0.8,
  }));
}
