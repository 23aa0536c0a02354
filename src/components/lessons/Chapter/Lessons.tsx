import { useMemo } from 'react';
import Link from '@docusaurus/Link';
import type { PropSidebarItem, PropSidebarItemLink } from '@docusaurus/plugin-content-docs';
import { useCurrentSidebarCategory, useDocById } from '@docusaurus/plugin-content-docs/client';
import { exercisePath } from '../../../features/course/catalogue-types-and-paths.ts';
import { isOptionalPage } from '../../../features/course/course-path.ts';
import type { ExerciseOverview } from '../../../features/course/progress-overview.ts';
import { ChapterProgressBar, ExerciseStatusLabel } from '../../progress/ChapterProgressBar.tsx';
import { useExercises } from '../../progress/useCourseOverview.ts';
import { OptionalLabel } from '../../progress/OptionalLabel.tsx';
import { useChapterOnPath } from '../../progress/usePath.ts';
import styles from './Lessons.module.css';

/**
 * The lessons of the chapter that this page introduces, in order, each with its exercises and their status.
 *
 * @param source JSON that maps lesson paths and exercise IDs to minutes, from src/plugins/navigation/reading-time.ts
 */
export function Lessons({ source }: { source: string }) {
  const minutes = useMemo(() => JSON.parse(source) as Readonly<Record<string, number>>, [source]);
  const { items, href: chapterHref } = useCurrentSidebarCategory();
  const exercises = useExercises();
  const chapter = useChapterOnPath(chapterHref);
  const lessons = items.flatMap(pagesIn);
  return (
    <>
      {chapter && <ChapterProgressBar chapter={chapter} />}
      <ol className={`clean-list ${styles.lessons}`}>
        {lessons.map((item) => (
          <Lesson
            key={item.href}
            item={item}
            exercises={exercises.filter(({ lesson }) => item.href.endsWith(lesson))}
            minutes={minutes}
          />
        ))}
      </ol>
    </>
  );
}

/** A page, or a nested folder's own page followed by those in it. */
function pagesIn(item: PropSidebarItem): PropSidebarItemLink[] {
  if (item.type !== 'category') return item.type === 'link' && !item.unlisted ? [item] : [];
  const { href, label, description, linkUnlisted, items } = item;
  return [
    ...(href && !linkUnlisted ? [{ type: 'link' as const, href, label, description }] : []),
    ...items.flatMap(pagesIn),
  ];
}

function Lesson({
  item,
  exercises,
  minutes,
}: {
  item: PropSidebarItemLink;
  exercises: readonly ExerciseOverview[];
  minutes: Readonly<Record<string, number>>;
}) {
  const description = useDocById(item.docId)?.description ?? item.description;
  const lessonPath = Object.keys(minutes).find((path) => item.href.endsWith(path));
  return (
    <li className={styles.lesson}>
      <h2 className={styles.title}>
        <Link to={item.href}>{item.label}</Link>
        {lessonPath && <OptionalLabel path={lessonPath} />}
        {lessonPath && <span className={styles.about}>{minutes[lessonPath]} min</span>}
      </h2>
      <p className={styles.description}>{description}</p>
      {exercises.map((exercise) => (
        <p key={exercise.id} className={styles.exercise}>
          {!item.label.endsWith(exercise.title) && `Exercise: ${exercise.title}, `}
          {exercise.duration ?? `${minutes[exercise.id]} min`}
          {!isOptionalPage(exercise.lesson) && <OptionalLabel path={exercisePath(exercise.id)} />}
          <ExerciseStatusLabel exercise={exercise} />
        </p>
      ))}
    </li>
  );
}
