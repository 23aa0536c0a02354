import { useMemo, useSyncExternalStore } from 'react';
import { coreReviewKey, coreReviewResult, type CoreReviewResult } from '../../features/course/core-review.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { readReviews, saveReview } from '../../features/progress/review-attempts.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';

/** The learner's answers in the final review. On the server and during hydration, there are none. */
export function useCoreReviewResult(): CoreReviewResult {
  // As text, so that an unchanged snapshot is equal to the previous one.
  const reviews = useSyncExternalStore(
    subscribeToProgress,
    () => JSON.stringify(readReviews(sharedVersionedStore())),
    () => '{}',
  );
  return useMemo(() => coreReviewResult(JSON.parse(reviews)), [reviews]);
}

const session = `review-${Math.random().toString(36).slice(2, 10)}`;

/** Stores an answer to a situation or to a card of the final review. */
export const saveCoreReviewAnswer = (card: string, right: boolean): void =>
  void saveReview(sharedVersionedStore(), session, coreReviewKey(card), { right, at: Date.now() });
