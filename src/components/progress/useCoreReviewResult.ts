import { useMemo, useSyncExternalStore } from 'react';
import { coreReviewResult, type CoreReviewResult } from '../../features/course/core-review.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { readReviews } from '../../features/progress/review-attempts.ts';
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
