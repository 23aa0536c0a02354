import { useSyncExternalStore } from 'react';
import { useLocation } from '@docusaurus/router';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import { readActivePath } from '../../features/course/active-path.ts';
import { coreFinishPath } from '../../features/course/core-module-constants.ts';
import {
  exercisesOnPath,
  isOptionalPage,
  nextStep,
  type PathName,
  type PathStep,
} from '../../features/course/course-path.ts';
import {
  suggestCoreStep,
  type ChapterOverview,
  type CoreModuleStep,
  type ExerciseOverview,
} from '../../features/course/progress-overview.ts';
import { subscribeToProgress } from '../../features/progress/subscribe-to-progress.ts';
import { useCoreReviewResult } from './useCoreReviewResult.ts';
import { useExercises, useCourseOverview, useLastOpenedLesson } from './useCourseOverview.ts';
import { coreSteps } from './course-data.ts';

/**
 * The path that the learner follows. It's undefined on the server and during hydration, so markup whose size depends
 * on the path uses the attributes in src/css/path.css instead.
 */
export const useActivePath = (): PathName | undefined =>
  useSyncExternalStore(subscribeToProgress, readActivePath, () => undefined);

/** Converts a link's `href` to a path relative to the base URL, with a slash at both ends. */
export function useToSitePath(): (href: string) => string {
  const { baseUrl } = useDocusaurusContext().siteConfig;
  return (href) => href.slice(baseUrl.length - 1).replace(/\/?$/, '/');
}

/** The current page's path, relative to the base URL. */
export const usePagePath = (): string => useToSitePath()(useLocation().pathname);

export const useCoreExercises = (): readonly ExerciseOverview[] => exercisesOnPath('core', useExercises());

/** The chapter that a link leads to, with the exercises that count. One outside the core module follows the full course. */
export function useChapterOnPath(href: string | undefined): ChapterOverview | undefined {
  const path = useActivePath();
  const chapter = useCourseOverview().find(({ id }) => href?.endsWith(`/${id}/`));
  if (!chapter) return undefined;
  return {
    ...chapter,
    exercises: exercisesOnPath(isOptionalPage(`/${chapter.id}/`) ? 'full' : path, chapter.exercises),
  };
}

/** Where the learner should continue in the core module. */
export function useSuggestedCoreStep(): CoreModuleStep {
  const isReviewed = useCoreReviewResult().unanswered.length === 0;
  return suggestCoreStep(coreSteps, useCourseOverview(), useLastOpenedLesson(), isReviewed);
}

/**
 * Where Next leads from the current page on the core path. From any other page, it leads back to where the learner
 * left the path. Undefined if there's nothing to go back to, because they've completed the module.
 */
export function useNextCoreStep(): PathStep | undefined {
  const [page, exercises] = [usePagePath(), useCoreExercises()];
  const suggested = useSuggestedCoreStep();
  const isSolved = (id: string) => exercises.find((each) => each.id === id)?.status.kind === 'solved';
  return nextStep(coreSteps, page, isSolved) ?? (suggested.path === coreFinishPath ? undefined : suggested);
}
