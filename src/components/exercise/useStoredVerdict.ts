import { useCallback, useEffect, useRef, useSyncExternalStore } from 'react';
import type { Verdict } from '../../grading/verdict/verdict.ts';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { findLocalServer } from '../../features/progress/local-server-info.ts';
import { progressReader } from '../../features/progress/read-progress.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import type { EditableSolution } from './useEditableSolution.ts';

export interface FinishedRun {
  readonly text: string;
  readonly verdict: Verdict;
  /** Milliseconds since 1970. */
  readonly startedAt: number;
  /** Whether Check started it. */
  readonly isRequested: boolean;
}

/** Firefox prompts for this permission, so it waits until the learner has a solution to lose, and isn't typing. */
function requestPersistentStorage(): void {
  // Under `npm start`, solutions are already saved to files.
  if (!findLocalServer()) void navigator.storage?.persist?.().catch(() => {});
}

/** The exercise's saved record, and a function that saves a run in it. */
export function useStoredVerdict(
  { id, stub, suite }: ExercisePageData,
  { file, saved: { loadDraft } }: EditableSolution,
  setNotice: (notice: string) => void,
) {
  const hasPassed = useRef(false);
  useEffect(() => () => void (hasPassed.current && requestPersistentStorage()), []);

  const save = useCallback(
    async ({ text, verdict, startedAt, isRequested }: FinishedRun) => {
      if (verdict.interruption || text === stub) return;
      const draft = await loadDraft().catch(() => undefined);
      if (!draft)
        return setNotice(
          'The result wasn’t saved because part of this page failed to load. Reload the page.',
        );
      draft.flush();
      const before = progressReader().readGraded(id);
      const wasResetSince = before?.unsolved?.by === 'reset' && before.unsolved.at > startedAt;
      if (wasResetSince && draft.files()[file] !== text) return;
      draft.saveVerdict(verdict, { suite, solution: text });

      const { outcome, passed, total } = verdict;
      const isFirstPass = outcome === 'solved' && !hasPassed.current;
      hasPassed.current ||= isFirstPass;
      if (outcome === 'solved' && isRequested) requestPersistentStorage();
      // Labeled versions aren't merged, so a label at every pause would crowd out the rest of the history.
      if (!isRequested && !isFirstPass) return;
      const mark = outcome === 'solved' ? { label: outcome } : { label: 'checked' as const, passed, total };
      draft.mark({ [file]: text }, startedAt, mark);
    },
    [id, stub, suite, file, loadDraft, setNotice],
  );

  const graded = useSyncExternalStore(
    subscribeToProgress,
    () => progressReader().readGraded(id),
    () => undefined,
  );
  return { graded, save };
}
