/** What `npm test`, watch mode and `npm run progress` say about the core path. */
import { pageUrl, lessonFiles } from '../../catalogue/catalogue.ts';
import { localServerUrl } from '../../grading/cli/local-server-registration.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { exercisePath } from '../course/catalogue-types-and-paths.ts';
import { coreExercises } from '../course/core-module.ts';
import { coreFinishPath, coreReviewPath } from '../course/core-module-constants.ts';
import { coreReviewCards, coreReviewResult } from '../course/core-review.ts';
import { closingLessons, describeCorePosition, lessonsLeadingTo } from '../course/course-path.ts';
import { readRecordedReviews } from './disk-progress.ts';

export const switchToFullCourse = 'To follow the full course instead: npm test -- --all';

const hasFinishedReview = (root: string): boolean =>
  coreReviewCards.length > 0 && coreReviewResult(readRecordedReviews(root)).unanswered.length === 0;

export function finalReviewStep(root: string): string {
  if (hasFinishedReview(root))
    return `The core module is complete. For your results, run npm start, and open ${localServerUrl()}${coreFinishPath}`;
  return coreReviewCards.length > 0
    ? `Finish the module with its final review: run npm start, and open ${localServerUrl()}${coreReviewPath}`
    : 'For your summary and a file to send, run: npm run progress -- export';
}

/** Such as `Core module: Part 2 of 4, exercise 5 of 18`. */
export const describeExerciseInCore = (id: ExerciseId): string =>
  coreExercises.includes(id)
    ? `Core module: ${describeCorePosition(exercisePath(id))}`
    : 'Optional: this exercise isn’t part of the core module';

/** A line for each lesson without an exercise that comes just before this exercise's lesson, or else ends the path. */
export const formatLessonsToReadFirst = (id: ExerciseId | undefined, root: string): string[] =>
  (id === undefined
    ? hasFinishedReview(root)
      ? []
      : closingLessons
    : lessonsLeadingTo(id).slice(0, -1)
  ).map((path) => `Read first: ${lessonFiles(root).find((file) => pageUrl(file, root) === path)}`);

/** @param next the core exercise to work on, or undefined if all are solved */
export const formatCoreStatus = (next: ExerciseId | undefined, root: string): string[] =>
  next === undefined
    ? [...formatLessonsToReadFirst(next, root), finalReviewStep(root), switchToFullCourse]
    : [...formatLessonsToReadFirst(next, root), describeExerciseInCore(next), switchToFullCourse];
