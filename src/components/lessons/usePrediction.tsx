import { Suspense, useEffect, useState } from 'react';
import type { Saved } from '../../features/progress/history.ts';
import { loadProgress } from '../../features/progress/load-progress.ts';
import { reading } from '../../features/progress/read-progress.ts';
import { namesIn } from '../../features/team/vote.ts';
import { late } from '../ui/lazy.ts';
import { useStorageWarningOwner } from '../progress/History/useStorageWarningOwner.ts';

const StorageTrouble = late(() =>
  import(/* webpackChunkName: "lockstep-history" */ '../progress/History/Notices.tsx').then(
    ({ StorageTrouble }) => StorageTrouble,
  ),
);

/** The part of the progress that writes, before the reader needs it. */
export const preloadProgress = () => void loadProgress().catch(() => undefined);

/**
 * The ID of the answer that the learner chose for a prediction in this lesson. It's stored with their progress.
 *
 * @param lesson from `lessonOf`
 * @param id undefined if there is no question
 * @param hash that of the page’s address, which can ask a team
 * @returns also `trouble`, which tells the learner if it could not be stored, and `isTeam` if a team answers: then nothing is stored, because
 * the answer is not that of the person whose browser this is
 */
export function usePrediction(lesson: string, id: string | undefined, hash = '') {
  const [chosen, setChosen] = useState<string>();
  const [saved, setSaved] = useState<Saved>('saved');
  const tells = useStorageWarningOwner(saved);
  const isAsked = namesIn(hash)[0] === `${lesson}#${id}`;
  const [isTeam, setTeam] = useState(false);
  useEffect(() => {
    if (id === undefined) return;
    setTeam(isAsked);
    if (isAsked) return setChosen(undefined);
    const read = () => setChosen(reading().readPrediction(lesson, id));
    read();
    return reading().subscribe(read);
  }, [lesson, id, isAsked]);

  function choose(answer: string) {
    // What was pressed before the vote had loaded is nobody's answer.
    if (id === undefined || (isAsked && !isTeam)) return;
    setChosen(answer);
    if (isTeam) return;
    void loadProgress()
      .then((progress) => setSaved(progress.savePrediction(lesson, id, answer)))
      .catch(() => undefined);
  }
  const trouble = (
    <div aria-live="polite">
      {tells && (
        <Suspense>
          <StorageTrouble saved={saved} />
        </Suspense>
      )}
    </div>
  );
  return { chosen, choose, trouble, isTeam };
}
