import { Suspense, useEffect, useState } from 'react';
import type { SaveStatus } from '../../features/progress/history-eviction.ts';
import { loadProgressStore } from '../../features/progress/load-progress-store.ts';
import { progressReader } from '../../features/progress/read-progress.ts';
import { questionNamesInVoteHash } from '../../features/team/vote-link.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { useStorageWarningOwner } from '../progress/History/useStorageWarningOwner.ts';

const StorageWarning = lazyComponent(() =>
  import(/* webpackChunkName: "lockstep-history" */ '../progress/History/DraftNotices.tsx').then(
    ({ StorageWarning }) => StorageWarning,
  ),
);

/** Preloads the module that saves progress, so that it's ready when the reader answers. */
export const preloadProgressStore = () => void loadProgressStore().catch(() => undefined);

/**
 * The learner's answer to a prediction in this lesson, which is stored with their progress.
 *
 * @param lesson from `lessonKeyFromPath`
 * @param id undefined if there is no question
 * @param hash the URL's hash, which can start a team vote
 * @returns the ID of the `chosen` answer; `choose`; `storageWarning`, an element to render in case saving
 * fails; and `isTeam`. A team's answer isn't stored, because it isn't the answer of this browser's owner.
 */
export function usePrediction(lesson: string, id: string | undefined, hash = '') {
  const [chosen, setChosen] = useState<string>();
  const [saved, setSaved] = useState<SaveStatus>('saved');
  const showsWarning = useStorageWarningOwner(saved);
  const isTeamQuestion = questionNamesInVoteHash(hash)[0] === `${lesson}#${id}`;
  const [isTeam, setTeam] = useState(false);
  useEffect(() => {
    if (id === undefined) return;
    setTeam(isTeamQuestion);
    if (isTeamQuestion) return setChosen(undefined);
    const read = () => setChosen(progressReader().readPrediction(lesson, id));
    read();
    return progressReader().subscribe(read);
  }, [lesson, id, isTeamQuestion]);

  function choose(answer: string) {
    // Ignore a click that came before the team vote had loaded.
    if (id === undefined || (isTeamQuestion && !isTeam)) return;
    setChosen(answer);
    if (isTeam) return;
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
  return { chosen, choose, storageWarning, isTeam };
}
