import { Suspense, useEffect, useState } from 'react';
import type { SaveStatus } from '../../features/progress/history-eviction.ts';
import { loadProgressStore } from '../../features/progress/load-progress-store.ts';
import { progressReader } from '../../features/progress/read-progress.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { useStorageWarningOwner } from '../progress/History/useStorageWarningOwner.ts';

const StorageWarning = lazyComponent(async () => ({
  default: (await import(/* webpackChunkName: "lockstep-history" */ '../progress/History/DraftNotices.tsx'))
    .StorageWarning,
}));

/** Preloads the module that saves progress, so that it's ready when the reader answers. */
export const preloadProgressStore = () => void loadProgressStore().catch(() => undefined);

/**
 * The learner's answer to a prediction in this lesson, which is stored with their progress.
 *
 * @param lesson from `lessonKeyFromPath`
 * @param id undefined if there is no question
 * @returns the ID of the `chosen` answer, `choose`, and `storageWarning`, an element to render in case saving fails
 */
export function usePrediction(lesson: string, id: string | undefined) {
  const [chosen, setChosen] = useState<string>();
  const [saved, setSaved] = useState<SaveStatus>('saved');
  const showsWarning = useStorageWarningOwner(saved);
  useEffect(() => {
    if (id === undefined) return;
    const read = () => setChosen(progressReader().readPrediction(lesson, id));
    read();
    return progressReader().subscribe(read);
  }, [lesson, id]);

  function choose(answer: string) {
    if (id === undefined) return;
    setChosen(answer);
    void loadProgressStore()
      .then((progress) => setSaved(progress.savePrediction(lesson, id, answer)))
      .catch(() => undefined);
  }
  const storageWarning = (
    <div aria-live="polite">
      {showsWarning && (
        <Suspense>
          <StorageWarning saved={saved} />
        </Suspense>
      )}
    </div>
  );
  return { chosen, choose, storageWarning };
}
