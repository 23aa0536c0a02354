import { store, type Saved } from './history.ts';
import type { Accept, VersionedStore } from './versioned-store.ts';
import type { Review } from './progress-file.ts';

const begin = 'review:';
const isReview = ((value) => typeof (value as Partial<Review> | null)?.right === 'boolean') as Accept<
  Pick<Review, 'right'>
>;

/** The name of a card's reviews in the journal. */
export const reviewName = (card: string): string => begin + card;

/** Card → every time that it was judged, oldest first. The journal keeps them all, so two tabs lose none. */
export const readReviews = (journal: VersionedStore): Readonly<Record<string, readonly Review[]>> =>
  Object.fromEntries(
    journal.names(begin).flatMap((name) => {
      const reviews = journal.read(name, isReview).map(({ at, value: { right } }) => ({ right, at }));
      return reviews.length > 0 ? [[name.slice(begin.length), reviews]] : [];
    }),
  );

/** @param session the visit to the page; no two visits may share it */
export function saveReview(
  journal: VersionedStore,
  session: string,
  card: string,
  { right, at }: Review,
): Saved {
  const saved = store(journal, reviewName(card), at, session, { right });
  journal.tell();
  return saved;
}
