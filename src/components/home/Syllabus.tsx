import Link from '@docusaurus/Link';
import hours from '@generated/lockstep-exercises/default/hours.json';
import syllabus from '@generated/lockstep-exercises/default/syllabus.json';
import type { CourseHours, SyllabusChapter } from '../../features/course/catalogue-types-and-paths.ts';
import type { ChapterOverview } from '../../features/course/progress-overview.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import { ChapterProgressBar } from '../progress/ChapterProgressBar.tsx';
import styles from './Syllabus.module.css';

/** The chapters, each with what it teaches, its duration and the learner's progress. */
export const Syllabus = ({ chapters }: { readonly chapters: readonly ChapterOverview[] }) => (
  <ol className={`clean-list ${styles.syllabus}`}>
    {(syllabus as readonly SyllabusChapter[]).map(({ id, number, title, goal, topics }) => {
      const withExercises = chapters.find((chapter) => chapter.id === id);
      const minutes = (hours as CourseHours).chapterMinutes[id];
      return (
        <li key={id}>
          <h3>
            <Link to={`/${id}/`}>
              {number}. {title}
            </Link>
          </h3>
          <p>{goal}</p>
          <p className={styles.topics}>
            {topics && `${topics}. `}
            {minutes !== undefined && (
              <b>{minutes < 60 ? `${minutes} minutes` : formatCount(minutes / 60, 'hour')}.</b>
            )}
          </p>
          {withExercises && <ChapterProgressBar chapter={withExercises} />}
        </li>
      );
    })}
  </ol>
);
