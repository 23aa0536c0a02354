import { useMemo, useSyncExternalStore } from 'react';
import { useDocsSidebar } from '@docusaurus/plugin-content-docs/client';
import { useLocation } from '@docusaurus/router';
import { coreLessons } from '../../../features/course/core-module.ts';
import { coreModuleSettingName } from '../../../features/course/core-module-constants.ts';
import { lessonsInSidebar, findLessonWithNeighbors } from '../../../features/course/sidebar-lessons.ts';
import { sharedVersionedStore, progressReader } from '../../../features/progress/read-progress.ts';

const subscribe = (listener: () => void) => progressReader().subscribe(listener);

/** Remembers in this browser whether Previous and Next follow the core module instead of the whole course. */
export function setFollowsCoreModule(isOn: boolean): void {
  progressReader().saveSetting(coreModuleSettingName, isOn);
  sharedVersionedStore().notify();
}

/**
 * The current lesson, with the previous and next ones. `lessons` is the core module's list if the reader is
 * following that module and it includes this lesson. Otherwise, it's the whole course.
 */
export function useLessonNavigation() {
  const sidebar = useDocsSidebar();
  const { pathname } = useLocation();
  const followsCore = useSyncExternalStore(
    subscribe,
    () => progressReader().readSetting(coreModuleSettingName) === true,
    () => false,
  );
  return useMemo(() => {
    const all = lessonsInSidebar(sidebar?.items ?? []);
    const core = all.filter(({ href }) => coreLessons.some((name) => href.endsWith(`/${name}/`)));
    const isCore = followsCore && findLessonWithNeighbors(core, pathname).lesson !== undefined;
    const lessons = isCore ? core : all;
    return { isCore, lessons, ...findLessonWithNeighbors(lessons, pathname) };
  }, [sidebar, pathname, followsCore]);
}
