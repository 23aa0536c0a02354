import { useMemo, useState, useSyncExternalStore } from 'react';
import { recallByTopic } from '../../features/review/schedule.ts';
import { exercisePath } from '../../features/course/catalogue.ts';
import type { ExerciseOverview } from '../../features/course/progress-overview.ts';
import { pageStore } from '../../features/progress/read-progress.ts';
import { readReviews } from '../../features/progress/reviews.ts';
import Link from '@docusaurus/Link';
import { ButtonLink } from '../ui/ButtonLink.tsx';
import styles from './Ideas.module.css';

/** Which ideas the learner remembers and which are slipping, by how they judged the cards of `/review/`. */
export function Ideas({ exercises }: { readonly exercises: readonly ExerciseOverview[] }) {
  const text = useSyncExternalStore(pageStore().subscribe, () =>
    JSON.stringify(readReviews(pageStore())),
  );
  const [now] = useState(() => Date.now());
  const ideas = useMemo(() => recallByTopic(JSON.parse(text), now), [text, now]);
  const named = (isRemembered: boolean) =>
    exercises.filter(({ id }) => ideas.some((idea) => idea.id === id && idea.isRemembered === isRemembered));
  return (
    <section className={styles.ideas}>
      <h2>Review results</h2>
      {ideas.length === 0 && (
        <p>Answer a few review cards to see which topics you remember and which need practice.</p>
      )}
      <Named title="Needs practice" exercises={named(false)} />
      <Named title="Remembered" exercises={named(true)} />
      <ButtonLink to="/review/">Start a review</ButtonLink>
    </section>
  );
}

const Named = ({ title, exercises }: { title: string; exercises: readonly ExerciseOverview[] }) =>
  exercises.length > 0 && (
    <>
      <h3>{title}</h3>
      <ul>
        {exercises.map(({ id, title }) => (
          <li key={id}>
            <Link to={exercisePath(id)}>{title}</Link>
          </li>
        ))}
      </ul>
    </>
  );
