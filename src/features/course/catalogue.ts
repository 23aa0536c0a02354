import type { ExerciseId } from '../../grading/verdict/verdict.ts';

export interface ChapterSummary {
  readonly id: string;
  readonly title: string;
  readonly exercises: readonly ExerciseSummary[];
}

export interface ExerciseSummary {
  readonly id: ExerciseId;
  readonly title: string;
  readonly tests: number;
  /** Path of the lesson below the base path, with a slash at both ends. */
  readonly lesson: string;
}

export interface LessonSummary {
  /** Below the base path, with a slash at both ends. */
  readonly path: string;
  readonly title: string;
  /** With its exercises. */
  readonly minutes: number;
}

/** Durations in whole hours, with exercises. */
export interface CourseHours {
  /** By the chapter's ID. */
  readonly chapters: Readonly<Record<string, number>>;
  readonly course: number;
  readonly core: number;
}

/** `docs/01-state-machines/02-slug/index.mdx` → `/state-machines/slug/`. */
export const lessonPath = (lesson: string): string =>
  `/${lesson
    .replace(/^docs\//, '')
    .replace(/index\.mdx$/, '')
    .replace(/(^|\/)\d+-/g, '$1')}`;

/** The page on which the learner writes an exercise, below the base path. */
export const exercisePath = (id: ExerciseId): string => `/exercises/${id}/`;

/** The anchor of an exercise's card in its lesson: the part of a link after the `#`. */
export const anchorOf = (id: ExerciseId): string => `exercise-${id.split('/')[1]}`;
