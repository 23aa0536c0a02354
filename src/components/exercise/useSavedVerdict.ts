import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { hashOfText, type StoredVerdict } from '../../features/progress/stored-verdict.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import { isCodeVersion } from '../../features/progress/progress-file.ts';
import { sharedVersionedStore, progressReader } from '../../features/progress/read-progress.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';

interface LastVerdict extends StoredVerdict {
  /** Set if it was graded on this page. A stored verdict has the details of only its first failure. */
  readonly isComplete?: true;
}

/**
 * The saved verdict, and whether the code or the suite has changed since.
 *
 * @param code returns the learner's current text in `file`
 */
export function useSavedVerdict({ id, stub, suite }: ExercisePageData, file: string, code: () => string) {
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

  const checked = useMemo(() => {
    if (graded?.codeHash === undefined) return undefined;
    const texts = sharedVersionedStore()
      .read(`exercise:${id}`, isCodeVersion)
      .map(({ value }) => value.files[file]);
    return [stub, ...texts].find((text) => text !== undefined && hashOfText(text) === graded.codeHash);
  }, [graded, id, stub, file]);

  return {
    graded,
    setGraded,
    /** The code that was checked, if it's still in the history. */
    checked,
    isOfEarlierSuite: graded !== undefined && graded.suite !== suite,
    isOfEarlierText: useSyncExternalStore(
      subscribeToProgress,
      () => graded?.codeHash !== undefined && hashOfText(code()) !== graded.codeHash,
      () => false,
    ),
  };
}
