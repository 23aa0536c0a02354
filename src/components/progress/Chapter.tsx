import Link from '@docusaurus/Link';
import { exercisePath } from '../../features/course/catalogue.ts';
import {
  describeStatus,
  type ChapterOverview,
  type ExerciseOverview,
  type ExerciseState,
} from '../../features/course/progress-overview.ts';
import { When } from '../ui/RelativeTime.tsx';
import styles from './Progress.module.css';

/** The exercises of a chapter by name, and when the reader worked on each. */
export const Chapter = ({ chapter, now }: { chapter: ChapterOverview; now: number }) => (
  <section className={styles.chapter}>
    <h3>{chapter.title}</h3>
    <ul className={styles.exercises}>
      {chapter.exercises.map((exercise) => (
        <Exercise key={exercise.id} exercise={exercise} now={now} />
      ))}
    </ul>
  </section>
);

const marks: Record<ExerciseState['kind'], string> = { 'not-started': '○', 'in-progress': '◐', solved: '✓' };

function Exercise({ exercise, now }: { exercise: ExerciseOverview; now: number }) {
  const { id, title, status: standing, touchedAt } = exercise;
  return (
    <li className={styles.exercise} data-standing={standing.kind}>
      <span className={styles.mark} aria-hidden="true">
        {marks[standing.kind]}
      </span>
      <Link className={styles.title} to={exercisePath(id)}>
        {title}
      </Link>
      <span className={styles.standing}>{describeStatus(standing)}</span>
      <span className={styles.touched}>{touchedAt !== undefined && <When at={touchedAt} now={now} />}</span>
    </li>
  );
}
