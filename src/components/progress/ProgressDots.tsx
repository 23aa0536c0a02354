import Link from '@docusaurus/Link';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import { isOptionalPage } from '../../features/course/course-path.ts';
import {
  countSolved,
  describeExerciseStatus,
  type ChapterOverview,
} from '../../features/course/progress-overview.ts';
import { progressBarAttributes } from './ChapterProgressBar.tsx';
import { OptionalLabel } from './OptionalLabel.tsx';
import { useActivePath, useChapterOnPath } from './usePath.ts';
import styles from './ProgressDots.module.css';

/** A progress grid in the style of the logo: a row for each chapter, and a dot for each exercise. */
export const ProgressDots = ({ map }: { map: readonly ChapterOverview[] }) => (
  <ol className={`clean-list ${styles.rows}`} aria-label="Chapters">
    {map.map((chapter) => (
      <Row key={chapter.id} chapter={chapter} />
    ))}
  </ol>
);

function Row({ chapter }: { chapter: ChapterOverview }) {
  const path = `/${chapter.id}/`;
  const counted = useChapterOnPath(path)!;
  const isCore = useActivePath() === 'core';
  return (
    <li>
      <h2>
        <Link to={path}>{chapter.title}</Link>
        <OptionalLabel path={path} />
      </h2>
      <ul className={`clean-list ${styles.dots}`}>
        {chapter.exercises.map(({ id, title, status, isOptional }) => {
          const isOutsideCore = isOptionalPage(exercisePath(id));
          return (
            <li key={id}>
              <Link
                to={exercisePath(id)}
                data-standing={status.kind}
                data-optional={isOptional ? 'always' : isOutsideCore || undefined}
              >
                <span>
                  {title}
                  {(isCore ? isOutsideCore : isOptional) && ' (optional)'}, {describeExerciseStatus(status)}
                </span>
              </Link>
            </li>
          );
        })}
      </ul>
      <span className={styles.count} {...progressBarAttributes(counted)}>
        {countSolved(counted.exercises)} of {counted.exercises.length}
        {!isOptionalPage(path) && <span data-core-only> required</span>}
      </span>
    </li>
  );
}
