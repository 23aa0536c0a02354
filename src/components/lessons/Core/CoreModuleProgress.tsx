import Link from '@docusaurus/Link';
import coreMinutes from '@generated/lockstep-exercises/default/core-minutes.json';
import data from '@generated/lockstep-exercises/default/hours.json';
import { choosePath } from '../../../features/course/active-path.ts';
import { exercisePath, type CourseHours } from '../../../features/course/catalogue-types-and-paths.ts';
import { coreExercises, coreLessons, coreParts } from '../../../features/course/core-module.ts';
import { coreReviewCards } from '../../../features/course/core-review.ts';
import { countSolved } from '../../../features/course/progress-overview.ts';
import { formatCount } from '../../../lib/text/format-count.ts';
import { ChapterProgressBar, ExerciseStatusLabel } from '../../progress/ChapterProgressBar.tsx';
import { ContinueLink } from '../../progress/ContinueLink.tsx';
import { useCoreExercises, useSuggestedCoreStep } from '../../progress/usePath.ts';
import { coreSteps } from '../../progress/course-data.ts';
import styles from './CoreModuleProgress.module.css';

const minutes = coreMinutes as Readonly<Record<string, number>>;
const hours = data as CourseHours;

/** The core module's parts with the learner's progress, and a link to where they continue. */
export function CoreProgress() {
  const exercises = useCoreExercises();
  const step = useSuggestedCoreStep();
  return (
    <section className={styles.core} aria-label="Your progress in the core module">
      <ContinueLink step={step} onClick={() => choosePath('core')} />
      <p>
        <b>The core module takes an estimated {hours.core}.</b> It has{' '}
        {formatCount(coreLessons.length, 'lesson')}
        {coreReviewCards.length > 0
          ? `, ${formatCount(coreExercises.length, 'exercise')} and a final review`
          : ` and ${formatCount(coreExercises.length, 'exercise')}`}
        , in {formatCount(coreParts.length, 'part')}:
      </p>
      <ol className={styles.parts}>
        {coreParts.map(({ title, lessons }, index) => {
          const own = exercises.filter(({ id }) => lessons.some((lesson) => lesson.exercises.includes(id)));
          return (
            <li key={title}>
              <Link to={`/${lessons[0]!.id}/`}>{title}</Link>{' '}
              <small>
                {formatCount(hours.coreParts[index]!, 'hour')}
                {own.length > 0 && ` · ${countSolved(own)} of ${own.length} solved`}
              </small>
            </li>
          );
        })}
      </ol>
      <ChapterProgressBar chapter={{ id: 'core-module', title: 'Core module', exercises }} />
    </section>
  );
}

/** The core lessons and exercises of one chapter, for its section of the module's overview. */
export function CoreLessons({ section }: { readonly section: string }) {
  const exercises = useCoreExercises();
  const lessons = coreSteps.filter(({ path }) => path.startsWith(`/${section}/`));
  if (lessons.length === 0) return null;
  return (
    <div className={styles.core}>
      <p>
        <b>Lessons and exercises</b>
      </p>
      <ul className="clean-list">
        {lessons.map(({ path, title }) => (
          <li key={path}>
            <Link to={path}>{title}</Link> <small>{minutes[path]} min</small>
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
        ))}
      </ul>
    </div>
  );
}
