import Link from '@docusaurus/Link';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import {
  describeExerciseStatus,
  type ChapterOverview,
  type ExerciseOverview,
} from '../../features/course/progress-overview.ts';
import type { ExerciseStatus } from '../../features/progress/stored-verdict.ts';
import { RelativeTime } from '../ui/RelativeTime.tsx';
import { OptionalLabel } from './OptionalLabel.tsx';
import styles from './Progress.module.css';

/** Lists a chapter's exercises, with each one's status and when it was last edited. */
export const ChapterExerciseList = ({ chapter, now }: { chapter: ChapterOverview; now: number }) => (
  <section className={styles.chapter}>
    <h3>{chapter.title}</h3>
    <ul className={`clean-list ${styles.exercises}`}>
      {chapter.exercises.map((exercise) => (
        <Exercise key={exercise.id} exercise={exercise} now={now} />
      ))}
    </ul>
  </section>
);

const marks: Record<ExerciseStatus['kind'], string> = {
  'not-started': '○',
  'in-progress': '◐',
  solved: '✓',
};

function Exercise({ exercise, now }: { exercise: ExerciseOverview; now: number }) {
  const { id, title, status, touchedAt } = exercise;
  return (
    <li className={styles.exercise} data-standing={status.kind}>
      <span className={styles.mark} aria-hidden="true">
        {marks[status.kind]}
      </span>
      <Link className={styles.title} to={exercisePath(id)}>
        {title}
        <OptionalLabel path={exercisePath(id)} />
      </Link>
      <span className={styles.standing}>{describeExerciseStatus(status)}</span>
      <span className={styles.touched}>
        {touchedAt !== undefined && <RelativeTime at={touchedAt} now={now} />}
      </span>
    </li>
  );
}
