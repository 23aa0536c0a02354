import { useMemo, useState, useSyncExternalStore } from 'react';
import { recallByTopic } from '../../features/review/schedule.ts';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import type { ExerciseOverview } from '../../features/course/progress-overview.ts';
import { sharedVersionedStore } from '../../features/progress/read-progress.ts';
import { readReviews } from '../../features/progress/review-attempts.ts';
import Link from '@docusaurus/Link';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import styles from './TopicRecallSummary.module.css';

/**
 * Lists the topics that the learner remembers and those that need practice, based on their review results.
 */
export default function TopicRecallSummary({
  exercises,
}: {
  readonly exercises: readonly ExerciseOverview[];
}) {
  const text = useSyncExternalStore(sharedVersionedStore().subscribe, () =>
    JSON.stringify(readReviews(sharedVersionedStore())),
  );
  const [now] = useState(() => Date.now());
  const topics = useMemo(() => recallByTopic(JSON.parse(text), now), [text, now]);
  const exercisesWhere = (isRemembered: boolean) =>
    exercises.filter(({ id }) =>
      topics.some((topic) => topic.id === id && topic.isRemembered === isRemembered),
    );
  return (
    <section className={styles.ideas}>
      <h2>Review results</h2>
      {topics.length === 0 && (
        <p>Answer a few review cards to see which topics you remember and which need practice.</p>
      )}
      <TopicList title="Needs practice" exercises={exercisesWhere(false)} />
      <TopicList title="Remembered" exercises={exercisesWhere(true)} />
      <ButtonLink to="/review/">Start a review</ButtonLink>
    </section>
  );
}

const TopicList = ({ title, exercises }: { title: string; exercises: readonly ExerciseOverview[] }) =>
  exercises.length > 0 && (
    <>
      <h3>{title}</h3>
      <ul className="clean-list">
        {exercises.map(({ id, title }) => (
          <li key={id}>
            <Link to={exercisePath(id)}>{title}</Link>
          </li>
        ))}
      </ul>
    </>
  );
