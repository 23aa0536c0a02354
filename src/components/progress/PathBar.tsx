import Link from '@docusaurus/Link';
import { choosePath, readActivePath } from '../../features/course/active-path.ts';
import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { describeCorePosition, isOptionalPage } from '../../features/course/course-path.ts';
import { describeSolvedCount } from '../../features/course/progress-overview.ts';
import { Button } from '../ui/Button.tsx';
import { useCoreExercises, usePagePath } from './usePath.ts';
import { isInChapter } from './course-data.ts';
import styles from './PathBar.module.css';

/** Shows the active path and the page's position in it, and switches paths. Hidden until the core module is begun. */
export function PathBar({ isInPane = false }: { readonly isInPane?: boolean }) {
  const page = usePagePath();
  const exercises = useCoreExercises();
  const isCoursework = page.startsWith('/exercises/') || isInChapter(page);
  const position =
    isCoursework && isOptionalPage(page) ? 'This page is optional' : describeCorePosition(page);
  return (
    <nav className={styles.bar} aria-label="Your path" data-in-pane={isInPane || undefined}>
      <span data-core-only>
        <Link to={coreModulePath}>Core module</Link>
        {` · ${position ?? describeSolvedCount(exercises)}`}
      </span>
      <span data-not-core>Your path: Full course</span>
      <Button variant="link" onClick={() => choosePath(readActivePath() === 'core' ? 'full' : 'core')}>
        <span data-core-only>Switch to the full course</span>
        <span data-not-core>Switch to the core module</span>
      </Button>
    </nav>
  );
}
