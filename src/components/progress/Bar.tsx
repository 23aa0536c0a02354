import {
  countSolved,
  describeSolvedCount,
  type ChapterOverview,
  type ExerciseOverview,
} from '../../features/course/progress-overview.ts';
import styles from './Bar.module.css';

/** What a screen reader says about the element that shows how much of a chapter is solved. */
export const asProgress = ({ title, exercises }: ChapterOverview) => ({
  role: 'progressbar',
  'aria-label': title,
  'aria-valuemin': 0,
  'aria-valuemax': exercises.length,
  'aria-valuenow': countSolved(exercises),
  'aria-valuetext': describeSolvedCount(exercises),
});

/** The part of a chapter that is solved, as a bar and in words. */
export function Bar({ chapter }: { chapter: ChapterOverview }) {
  const { exercises } = chapter;
  const solved = countSolved(exercises);
  const words = describeSolvedCount(exercises);
  return (
    <div className={styles.progress} data-all={solved === exercises.length || undefined}>
      <div className={styles.bar} {...asProgress(chapter)}>
        <span style={{ width: `${(100 * solved) / exercises.length}%` }} />
      </div>
      <p className={styles.words}>{solved > 0 ? words : `${exercises.length} exercises`}</p>
    </div>
  );
}

/** How many tests of an exercise pass; before the first check, how many tests it has. */
export function ExerciseStatus({ exercise: { status: standing, tests } }: { exercise: ExerciseOverview }) {
  return (
    <span className={styles.standing} data-solved={standing.kind === 'solved' || undefined}>
      {standing.kind === 'solved'
        ? '✓ solved'
        : standing.kind === 'in-progress'
          ? `${standing.passed} of ${standing.total} tests`
          : `${tests} tests`}
    </span>
  );
}
