import { useMemo } from 'react';
import { useDocsSidebar } from '@docusaurus/plugin-content-docs/client';
import { useLocation } from '@docusaurus/router';
import { coreLessons } from '../../../features/course/core-module.ts';
import { coreFinishPath, coreReviewPath } from '../../../features/course/core-module-constants.ts';
import { lessonsInSidebar, findLessonWithNeighbors } from '../../../features/course/sidebar-lessons.ts';
import { useActivePath, useNextCoreStep } from '../../progress/usePath.ts';

/** The current lesson, and the lessons that the keyboard shortcuts move through on the active path. */
export function useLessonNavigation() {
  const sidebar = useDocsSidebar();
  const { pathname } = useLocation();
  // After the module is complete, the other lessons are in the order of the full course again.
  const [path, next] = [useActivePath(), useNextCoreStep()];
  const followsCore = path === 'core' && next !== undefined;
  return useMemo(() => {
    const all = lessonsInSidebar(sidebar?.items ?? []).filter(
      ({ href }) => !href.endsWith(coreReviewPath) && !href.endsWith(coreFinishPath),
    );
    const { lesson } = findLessonWithNeighbors(all, pathname);
    const isCore = ({ href }: { href: string }) => coreLessons.some((name) => href.endsWith(`/${name}/`));
    return { lesson, lessons: followsCore ? all.filter(isCore) : all };
  }, [sidebar, pathname, followsCore]);
}
