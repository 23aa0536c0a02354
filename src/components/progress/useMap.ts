import { useMemo, useSyncExternalStore } from 'react';
import { useDocsData } from '@docusaurus/plugin-content-docs/client';
import useDocusaurusContext from '@docusaurus/useDocusaurusContext';
import { usePluginData } from '@docusaurus/useGlobalData';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import type { ChapterSummary } from '../../features/course/catalogue.ts';
import { lastLesson } from '../../features/course/last-lesson.ts';
import {
  buildOverview,
  nextStep,
  type ChapterOverview,
  type NextStep,
} from '../../features/course/progress-overview.ts';
import { currentLessonName } from '../../features/course/renamed-lessons.ts';
import { progressReader, type ExerciseProgress } from '../../features/progress/read-progress.ts';

/**
 * The course with the status of every exercise. On the server, and until the page has read its storage, nothing is
 * started.
 */
export function useMap(): readonly ChapterOverview[] {
  const { chapters } = usePluginData('lockstep-exercises') as { chapters: ChapterSummary[] };
  const entries = useSyncExternalStore(subscribe, read, readOnServer);
  return useMemo(() => buildOverview(chapters, entries), [chapters, entries]);
}

/** The title of an exercise, or its id if no lesson contains it. */
export const useExerciseTitle = (id: ExerciseId): string =>
  useMap()
    .flatMap(({ exercises }) => exercises)
    .find((exercise) => exercise.id === id)?.title ?? id;

/**
 * Where the learner continues. On the server, and until the page has read its storage, this is the first exercise.
 *
 * @param within the path with which a lesson must begin that was opened last
 */
export function useNextStep(map: readonly ChapterOverview[], within = '/'): NextStep {
  const { siteConfig } = useDocusaurusContext();
  const { versions } = useDocsData(undefined);
  const known = useSyncExternalStore(subscribe, read, readOnServer) !== nothing;
  return useMemo(() => {
    const stored = known ? lastLesson().read() : undefined;
    const opened = stored && { ...stored, path: `/${currentLessonName(stored.path.slice(1, -1))}/` };
    const exists = versions[0]!.docs.some(({ path }) => path === siteConfig.baseUrl + opened?.path.slice(1));
    return nextStep(map, exists && opened?.path.startsWith(within) ? opened : undefined);
  }, [known, map, versions, siteConfig.baseUrl, within]);
}

/**
 * Everything on the page that shows progress shares one reading of the storage. Every keystroke is saved and
 * announced to all listeners; they read again once the typing pauses.
 */
const nothing: readonly ExerciseProgress[] = [];
const listeners = new Set<() => void>();
let entries: readonly ExerciseProgress[] | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function read(): readonly ExerciseProgress[] {
  if (!entries) {
    progressReader().subscribe(lookAgain);
    entries = progressReader().readProgress();
  }
  return entries;
}

const readOnServer = () => nothing;

function lookAgain() {
  timer ??= setTimeout(() => {
    timer = undefined;
    entries = progressReader().readProgress();
    listeners.forEach((listener) => listener());
  }, 250);
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
