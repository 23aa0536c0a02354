import globalData from '@generated/globalData';
import type { PathStep } from '../../features/course/course-path.ts';
import { exercisePath, type ChapterSummary } from '../../features/course/catalogue-types-and-paths.ts';

/** The enabled chapters, the steps of the core path and the paths of the optional lessons, from the build. */
export const { chapters, chapterIds, coreSteps, optionalLessons } = globalData['lockstep-exercises']![
  'default'
] as {
  /** Only those with exercises. */
  readonly chapters: readonly ChapterSummary[];
  readonly chapterIds: readonly string[];
  readonly coreSteps: readonly PathStep[];
  readonly optionalLessons: readonly string[];
};

/** Whether this path is a chapter's, or that of a page inside one. */
export const isInChapter = (path: string): boolean => chapterIds.includes(path.split('/')[1]!);

/** Whether the lesson or exercise at this path is optional even in the full course. */
export const isAlwaysOptional = (path: string): boolean =>
  optionalLessons.includes(path) ||
  chapters.some(({ exercises }) =>
    exercises.some(({ id, isOptional }) => isOptional && exercisePath(id) === path),
  );

export const enabledExerciseIds = () => chapters.flatMap(({ exercises }) => exercises.map(({ id }) => id));
