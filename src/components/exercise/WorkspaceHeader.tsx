import Link from '@docusaurus/Link';
import type { ExercisePageData } from '../../features/exercise/page-data-types.ts';
import type { WorkspaceColumn, WorkspaceState } from '../../features/exercise/workspace-state.ts';
import { ShortcutsNavbarItem } from '../ui/Shortcuts/ShortcutsNavbarItem.tsx';
import styles from './ExerciseWorkspace.module.css';

const tabs: readonly { readonly id: WorkspaceColumn; readonly name: string }[] = [
  { id: 'task', name: 'Task' },
  { id: 'lesson', name: 'Lesson' },
  { id: 'code', name: 'Code' },
];

interface WorkspaceHeaderProps {
  readonly exercise: ExercisePageData;
  readonly lessonLink: string;
  readonly state: WorkspaceState;
  readonly onSelect: (column: WorkspaceColumn) => void;
}

/** The bar at the top of the exercise page: the way back to the lesson, the title and the tabs. */
export function WorkspaceHeader({ exercise, lessonLink, state, onSelect }: WorkspaceHeaderProps) {
  const { title, lesson, place, isOptional, duration } = exercise;
  return (
    <header className={styles.bar}>
      <Link to={lessonLink} className={styles.back}>
        <span aria-hidden="true">← </span>
        <span className={styles.lesson}>{lesson.title === title ? 'Back to the lesson' : lesson.title}</span>
      </Link>
      <h1>{title}</h1>
      <nav className={styles.tabs} aria-label="Exercise views">
        {tabs.map(({ id, name }) => (
          <button
            key={id}
            type="button"
            className="clean-btn"
            data-column={id}
            aria-current={state.column === id || undefined}
            data-beside-code={state.leftColumn === id}
            onClick={() => onSelect(id)}
          >
            {name}
          </button>
        ))}
      </nav>
      {(isOptional || place[1] > 1) && (
        <span className={styles.place} data-not-core>
          {isOptional ? 'Optional exercise' : 'Exercise'}
          {place[1] > 1 && ` ${place[0]} of ${place[1]} in this lesson`}
          {duration && ` · ${duration}`}
        </span>
      )}
      <ShortcutsNavbarItem />
    </header>
  );
}
