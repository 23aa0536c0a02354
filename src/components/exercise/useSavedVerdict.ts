import { useEffect, useState, useSyncExternalStore } from 'react';
import { hashOfText, type StoredVerdict } from '../../features/progress/stored-verdict.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import { progressReader } from '../../features/progress/read-progress.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';

/**
 * The saved verdict, and whether the code or the suite has changed since.
 *
 * @param code returns the learner's current text
 */
export function useSavedVerdict({ id, suite }: ExercisePageData, code: () => string) {
  const [graded, setGraded] = useState<StoredVerdict>();
  useEffect(() => {
    const read = () => setGraded(progressReader().readGraded(id));
    read();
    return progressReader().subscribe(read);
  }, [id]);

  return {
    graded,
    setGraded,
    isOfEarlierSuite: graded !== undefined && graded.suite !== suite,
    isOfEarlierText: useSyncExternalStore(
      subscribeToProgress,
      () => graded?.codeHash !== undefined && hashOfText(code()) !== graded.codeHash,
      () => false,
    ),
  };
}
