import { useEffect, useState, useSyncExternalStore } from 'react';
import { hashOfText, type StoredVerdict } from '../../features/progress/stored-verdict.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import { progressReader } from '../../features/progress/read-progress.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';

interface LastVerdict extends StoredVerdict {
  /** Set if it was graded on this page. A stored verdict has the details of only its first failure. */
  readonly isComplete?: true;
}

/**
 * The saved verdict, and whether the code or the suite has changed since.
 *
 * @param code returns the learner's current text
 */
export function useSavedVerdict({ id, suite }: ExercisePageData, code: () => string) {
  const [graded, setGraded] = useState<LastVerdict>();
  useEffect(() => {
    const read = () => {
      const stored = progressReader().readGraded(id);
      setGraded((last) =>
        stored && last?.isComplete && last.codeHash === stored.codeHash && last.suite === stored.suite
          ? { ...stored, verdict: last.verdict, isComplete: true }
          : stored,
      );
    };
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
