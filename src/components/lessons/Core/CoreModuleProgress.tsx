import { useEffect } from 'react';
import Link from '@docusaurus/Link';
import { useDocsSidebar } from '@docusaurus/plugin-content-docs/client';
import coreMinutes from '@generated/lockstep-exercises/default/core-minutes.json';
import hours from '@generated/lockstep-exercises/default/hours.json';
import { exercisePath, type CourseHours } from '../../../features/course/catalogue-types-and-paths.ts';
import { coreExercises, coreLessons } from '../../../features/course/core-module.ts';
import { lessonsInSidebar } from '../../../features/course/sidebar-lessons.ts';
import { ChapterProgressBar, ExerciseStatusLabel } from '../../progress/ChapterProgressBar.tsx';
import { ContinueLink } from '../../progress/ContinueLink.tsx';
import { useCourseOverview } from '../../progress/useCourseOverview.ts';
import { setFollowsCoreModule } from './useLessonNavigation.ts';
import styles from './CoreModuleProgress.module.css';

const minutes = coreMinutes as Readonly<Record<string, number>>;

function useCore() {
  const all = lessonsInSidebar(useDocsSidebar()!.items);
  return {
    exercises: useCourseOverview()
      .flatMap((chapter) => chapter.exercises)
      .filter(({ id }) => coreExercises.includes(id)),
    lessonAt: (path: string) => all.find(({ href }) => href.endsWith(path))!,
  };
}

/** The core module's progress, and a link to where the reader continues. From here on, Next links follow its path. */
export function CoreProgress() {
  const { exercises, lessonAt } = useCore();
  useEffect(() => setFollowsCoreModule(true), []);
  const open = exercises.find(({ status }) => status.kind !== 'solved');
  const isNew = exercises.every(({ status }) => status.kind === 'not-started');
  const next = open && lessonAt(open.lesson);
  return (
    <section className={styles.core} aria-label="Your progress in the core module">
      <p>
        <b>The full path:</b> {coreLessons.length} lessons with exercises, about {(hours as CourseHours).core}{' '}
        hours.
      </p>
      <ChapterProgressBar chapter={{ id: 'core-module', title: 'Core module', exercises }} />
      {next && <ContinueLink step={{ kind: isNew ? 'begin' : 'next', title: next.title, path: next.href }} />}
    </section>
  );
}

/** The lessons and exercises that go with one section of the core module's page. */
export function CoreLessons({ section }: { readonly section: string }) {
  const { exercises, lessonAt } = useCore();
  return (
    <div className={styles.core}>
      <p>
        <b>Lessons and exercises</b>
      </p>
      <ul>
        {coreLessons
          .filter((name) => name.startsWith(`${section}/`))
          .map((name) => {
            const path = `/${name}/`;
            return (
              <li key={name}>
                <Link to={path}>{lessonAt(path).title}</Link> <small>{minutes[path]} min</small>
                {exercises
                  .filter(({ lesson }) => lesson === path)
                  .map((exercise) => (
                    <span key={exercise.id} className={styles.exercise}>
                      <span>
                        Exercise: <Link to={exercisePath(exercise.id)}>{exercise.title}</Link>{' '}
                        <small>{minutes[exercise.id]} min</small>
                      </span>
                      <ExerciseStatusLabel exercise={exercise} />
                    </span>
                  ))}
              </li>
            );
          })}
      </ul>
    </div>
  );
}
