import { useMemo, useSyncExternalStore } from 'react';
import { useDocsSidebar } from '@docusaurus/plugin-content-docs/client';
import { useLocation } from '@docusaurus/router';
import { coreLessons } from '../../../features/course/core-module.ts';
import { coreSetting } from '../../../features/course/core-page.ts';
import { lessonsOf, findLessonWithNeighbors } from '../../../features/course/sidebar-lessons.ts';
import { pageStore, progressReader } from '../../../features/progress/read-progress.ts';

const subscribe = (listener: () => void) => progressReader().subscribe(listener);

/** Remembers in this browser whether Previous and Next follow the core module instead of the whole course. */
export function followCoreModule(isOn: boolean): void {
  progressReader().saveSetting(coreSetting, isOn);
  pageStore().notify();
}

/**
 * The lesson that the page shows, and its neighbors. `lessons` are those of the core module while the reader follows it
 * and this lesson is one of them, and otherwise all.
 */
export function useCourseOrder() {
  const sidebar = useDocsSidebar();
  const { pathname } = useLocation();
  const followsCore = useSyncExternalStore(
    subscribe,
    () => progressReader().readSetting(coreSetting) === true,
    () => false,
  );
  return useMemo(() => {
    const all = lessonsOf(sidebar?.items ?? []);
    const core = all.filter(({ href }) => coreLessons.some((name) => href.endsWith(`/${name}/`)));
    const isCore = followsCore && findLessonWithNeighbors(core, pathname).lesson !== undefined;
    const lessons = isCore ? core : all;
    return { isCore, lessons, ...findLessonWithNeighbors(lessons, pathname) };
  }, [sidebar, pathname, followsCore]);
}
