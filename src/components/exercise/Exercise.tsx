import { useMemo } from 'react';
import Link from '@docusaurus/Link';
import useBrokenLinks from '@docusaurus/useBrokenLinks';
import { learnerSolutionPath, isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import {
  afterExerciseAnchor,
  exerciseAnchor,
  exercisePath,
} from '../../features/course/catalogue-types-and-paths.ts';
import { coreExercises } from '../../features/course/core-module.ts';
import type { ExerciseCardData } from '../../features/exercise/page-data-types.ts';
import { ExerciseStatusLabel } from '../progress/ChapterProgressBar.tsx';
import { useExercises } from '../progress/useCourseOverview.ts';
import { useNextCoreStep } from '../progress/usePath.ts';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import styles from './Exercise.module.css';

/**
 * An exercise's card in a lesson: its goal, duration and test count, and a link to its page. The build provides
 * `source`.
 */
export function Exercise({ id, source }: { id: ExerciseId; source: string }) {
  const { title, summary, task, minutes, duration } = useMemo(
    () => JSON.parse(source) as ExerciseCardData,
    [source],
  );
  const exercise = useExercises().find((each) => each.id === id);
  const isStarted = exercise !== undefined && exercise.status.kind !== 'not-started';
  const isHunt = isScenarioExercise(id);
  const isOptional = !coreExercises.includes(id);
  // On the core path, only the exercise that's next has a filled button.
  const isNext = useNextCoreStep()?.exercise === id;
  const anchor = exerciseAnchor(id);
  useBrokenLinks().collectAnchor(anchor);
  return (
    <section id={anchor} className={styles.exercise} aria-label={`Exercise: ${title}`} data-exercise>
      <header className={styles.header}>
        <h3 className={styles.title}>
          <span className={styles.kicker}>
            {exercise?.isOptional ? (
              'Optional exercise'
            ) : isOptional ? (
              <>
                <span data-core-only>Optional exercise</span>
                <span data-not-core>Exercise</span>
              </>
            ) : (
              'Exercise'
            )}
          </span>{' '}
          {title}
          <Link className="hash-link" to={`#${anchor}`} aria-label={`Direct link to the exercise ${title}`} />
        </h3>
        {exercise && <ExerciseStatusLabel exercise={exercise} />}
      </header>
      <p className={styles.goal}>
        <TextWithCode text={summary} />
      </p>
      <p className={styles.way}>
        <Link className={styles.write} data-secondary={!isNext || undefined} to={exercisePath(id)}>
          {`${isStarted ? 'Open' : 'Start'} the ${isHunt ? 'bug hunt' : 'exercise'}`}
        </Link>
        <span>
          {duration ?? `About ${minutes} minutes`}
          <span data-core-only>
            {isOptional
              ? ' · Not part of the core module'
              : ` · Core exercise ${coreExercises.indexOf(id) + 1} of ${coreExercises.length}`}
          </span>
        </span>
      </p>
      {/* A bug hunt's page has little besides this briefing. */}
      <details className={styles.specification} open={isHunt}>
        <summary>{isHunt ? 'Briefing' : 'Full specification'}</summary>
        <div className={styles.task} dangerouslySetInnerHTML={{ __html: task }} />
        <p className={styles.file}>
          To work in your own editor, open <code>exercises/{learnerSolutionPath(id)}</code>.
        </p>
      </details>
      <div id={afterExerciseAnchor(id)} className={styles.end} />
    </section>
  );
}
