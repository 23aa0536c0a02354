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
            <b>{formatCount((hours as CourseHours).chapters[id] ?? 1, 'hour')}.</b>
          </p>
          {withExercises && <ChapterProgressBar chapter={withExercises} />}
        </li>
      );
    })}
  </ol>
);
