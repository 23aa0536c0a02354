import Link from '@docusaurus/Link';
import { exercisePath } from '../../features/course/catalogue.ts';
import { countSolved, describeStatus, type ChapterOverview } from '../../features/course/progress-overview.ts';
import { asProgress } from './Bar.tsx';
import styles from './Dots.module.css';

/** The chapters as the dots of the logo: a row for each, with a dot for each exercise. */
export const Dots = ({ map }: { map: readonly ChapterOverview[] }) => (
  <ol className={styles.rows} aria-label="Chapters">
    {map.map((chapter) => (
      <li key={chapter.id}>
        <h2>
          <Link to={`/${chapter.id}/`}>{chapter.title}</Link>
        </h2>
        <ul className={styles.dots}>
          {chapter.exercises.map(({ id, title, status: standing }) => (
            <li key={id}>
              <Link to={exercisePath(id)} data-standing={standing.kind}>
                <span>
                  {title}, {describeStatus(standing)}
                </span>
              </Link>
            </li>
          ))}
        </ul>
        <span className={styles.count} {...asProgress(chapter)}>
          {countSolved(chapter.exercises)} of {chapter.exercises.length}
        </span>
      </li>
    ))}
  </ol>
);
