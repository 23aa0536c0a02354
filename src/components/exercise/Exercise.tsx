import { useMemo } from 'react';
import Link from '@docusaurus/Link';
import useBrokenLinks from '@docusaurus/useBrokenLinks';
import { learnerSolutionPath, isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { exerciseAnchor, exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import type { ExerciseCardData } from '../../features/exercise/page-data-types.ts';
import { ExerciseStatusLabel } from '../progress/ChapterProgressBar.tsx';
import { useCourseOverview } from '../progress/useCourseOverview.ts';
import { TextWithCode } from '../ui/TextWithCode.tsx';
import styles from './Exercise.module.css';

/**
 * An exercise's card in a lesson: its goal, duration and test count, and a link to its page. The build provides
 * `source`.
 */
export function Exercise({ id, source }: { id: ExerciseId; source: string }) {
  const { title, summary, task, minutes } = useMemo(() => JSON.parse(source) as ExerciseCardData, [source]);
  const exercise = useCourseOverview()
    .flatMap((chapter) => chapter.exercises)
    .find((each) => each.id === id);
  const isHunt = isScenarioExercise(id);
  const anchor = exerciseAnchor(id);
  useBrokenLinks().collectAnchor(anchor);
  return (
    <section id={anchor} className={styles.exercise} aria-label={`Exercise: ${title}`} data-exercise>
      <header className={styles.header}>
        <h3 className={styles.title}>
          <span className={styles.kicker}>Exercise</span> {title}
          <Link className="hash-link" to={`#${anchor}`} aria-label={`Direct link to the exercise ${title}`} />
        </h3>
        {exercise && <ExerciseStatusLabel exercise={exercise} />}
      </header>
      <p className={styles.goal}>
        <TextWithCode text={summary} />
      </p>
      <p className={styles.way}>
        <Link className={styles.write} to={exercisePath(id)}>
          {isHunt ? 'Start the bug hunt' : 'Start the exercise'}
        </Link>
        <span>About {minutes} minutes</span>
      </p>
      {/* A bug hunt's page has little besides this briefing. */}
      <details className={styles.specification} open={isHunt}>
        <summary>{isHunt ? 'Briefing' : 'Full specification'}</summary>
        <div className={styles.task} dangerouslySetInnerHTML={{ __html: task }} />
        <p className={styles.file}>
          To work in your own editor, open <code>exercises/{learnerSolutionPath(id)}</code>.
        </p>
      </details>
    </section>
  );
}
