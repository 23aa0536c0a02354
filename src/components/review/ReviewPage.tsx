import { Suspense } from 'react';
import BrowserOnly from '@docusaurus/BrowserOnly';
import { lastLesson } from '../../features/course/last-lesson.ts';
import type { ExerciseOverview } from '../../features/course/progress-overview.ts';
import { lessonOf, pageStore, predictionName } from '../../features/progress/read-progress.ts';
import { late } from '../ui/lazy.ts';
import { useMap } from '../progress/useMap.ts';
import styles from './Review.module.css';

/** The cards and the schedule load here, and on no other page. */
const Reviews = late(() =>
  import(/* webpackChunkName: "lockstep-review" */ './Reviews.tsx').then(({ Reviews }) => Reviews),
);

export function ReviewPage() {
  const exercises = useMap().flatMap(({ exercises }) => exercises);
  const idsOf = (those: readonly ExerciseOverview[]) => those.map(({ id }) => id);
  return (
    <main className={styles.page}>
      <h1>Review</h1>
      <noscript>
        <p>Review needs JavaScript, because the cards are based on the progress stored in this browser.</p>
      </noscript>
      <BrowserOnly>
        {() => (
          <Suspense fallback={null}>
            <Reviews
              solved={idsOf(exercises.filter(({ status: standing }) => standing.kind === 'solved'))}
              met={idsOf(exercises.filter(isMet))}
            />
          </Suspense>
        )}
      </BrowserOnly>
    </main>
  );
}

/** Whether the learner has worked on the exercise, or has met its lesson: opened it last, or answered a question there. */
const isMet = ({ lesson, touchedAt }: ExerciseOverview): boolean =>
  touchedAt !== undefined ||
  lastLesson().read()?.path === lesson ||
  pageStore().names(predictionName(lessonOf(lesson), '')).length > 0;
