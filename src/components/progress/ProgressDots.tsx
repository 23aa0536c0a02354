import Link from '@docusaurus/Link';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import {
  countSolved,
  describeExerciseStatus,
  type ChapterOverview,
} from '../../features/course/progress-overview.ts';
import { progressBarAttributes } from './ChapterProgressBar.tsx';
import styles from './ProgressDots.module.css';

/** A progress grid in the style of the logo: a row for each chapter, and a dot for each exercise. */
export const ProgressDots = ({ map }: { map: readonly ChapterOverview[] }) => (
  <ol className={styles.rows} aria-label="Chapters">
    {map.map((chapter) => (
      <li key={chapter.id}>
        <h2>
          <Link to={`/${chapter.id}/`}>{chapter.title}</Link>
        </h2>
        <ul className={styles.dots}>
          {chapter.exercises.map(({ id, title, status }) => (
            <li key={id}>
              <Link to={exercisePath(id)} data-standing={status.kind}>
                <span>
                  {title}, {describeExerciseStatus(status)}
                </span>
              </Link>
            </li>
          ))}
        </ul>
        <span className={styles.count} {...progressBarAttributes(chapter)}>
          {countSolved(chapter.exercises)} of {chapter.exercises.length}
        </span>
      </li>
    ))}
  </ol>
);
