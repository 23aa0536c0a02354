import globalData from '@generated/globalData';
import type { PathStep } from '../../features/course/course-path.ts';
import type { ChapterSummary } from '../../features/course/catalogue-types-and-paths.ts';

/** The enabled chapters and the steps of the core path, from the build. */
export const { chapters, coreSteps } = globalData['lockstep-exercises']!['default'] as {
  readonly chapters: readonly ChapterSummary[];
  readonly coreSteps: readonly PathStep[];
};
