import { Suspense } from 'react';
import BrowserOnly from '@docusaurus/BrowserOnly';
import { lastLessonStore } from '../../features/course/last-lesson.ts';
import type { ExerciseOverview } from '../../features/course/progress-overview.ts';
import {
  lessonKeyFromPath,
  sharedVersionedStore,
  predictionKey,
} from '../../features/progress/read-progress.ts';
import { lazyComponent } from '../ui/lazyComponent.ts';
import { useExercises } from '../progress/useCourseOverview.ts';
import progress from '../progress/Progress.module.css';
import styles from './Review.module.css';

/** The cards and the schedule load here, and on no other page. */
const ReviewSession = lazyComponent(
  () => import(/* webpackChunkName: "lockstep-review" */ './ReviewSession.tsx'),
);

export function ReviewPage() {
  const exercises = useExercises();
  const idsOf = (list: readonly ExerciseOverview[]) => list.map(({ id }) => id);
  return (
    <main className={`${progress.page} ${styles.page}`}>
      <h1>Review</h1>
      <noscript>
        <p>Review needs JavaScript, because the cards are based on the progress stored in this browser.</p>
      </noscript>
      <BrowserOnly>
        {() => (
          <Suspense fallback={null}>
            <ReviewSession
              solved={idsOf(exercises.filter(({ status }) => status.kind === 'solved'))}
              visited={idsOf(exercises.filter(isVisited))}
            />
          </Suspense>
        )}
      </BrowserOnly>
    </main>
  );
}

/**
 * Whether the learner has worked on the exercise, opened its lesson most recently, or made a prediction in
 * that lesson.
 */
const isVisited = ({ lesson, touchedAt }: ExerciseOverview): boolean =>
  touchedAt !== undefined ||
  lastLessonStore().read()?.path === lesson ||
  sharedVersionedStore().names(predictionKey(lessonKeyFromPath(lesson), '')).length > 0;
