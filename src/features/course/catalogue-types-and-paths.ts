import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { numberPrefix, withoutPageFileName } from '../../lib/text/page-file-names.ts';

export interface ChapterSummary {
  readonly id: string;
  readonly title: string;
  readonly exercises: readonly ExerciseSummary[];
}

export interface ExerciseSummary {
  readonly id: ExerciseId;
  readonly title: string;
  readonly tests: number;
  /** The lesson's path relative to the base URL, with a slash at both ends. */
  readonly lesson: string;
  /** Whether it's optional even in the full course. */
  readonly isOptional?: boolean;
  /** Its time in words, if its author gave one. */
  readonly duration?: string;
}

/** A chapter on the home page. */
export interface SyllabusChapter {
  readonly id: string;
  readonly number: number;
  readonly title: string;
  readonly goal?: string;
  readonly topics?: string;
}

/** Estimated durations in whole hours, including exercises. */
export interface CourseHours {
  /** Rounded, by chapter ID. A chapter without a required lesson has no entry. */
  readonly chapterMinutes: Readonly<Record<string, number>>;
  readonly course: number;
  /** The core module's duration in words, such as `8 to 10 hours`. */
  readonly core: string;
  /** The duration of each part of the core module, rounded to half hours. */
  readonly coreParts: readonly number[];
}

/** `docs/01-state-machines/02-slug/index.mdx` or `docs/01-state-machines/slug.md` → `/state-machines/slug/`. */
export const lessonPath = (lesson: string): string =>
  `${withoutPageFileName(lesson)
    .replace(/^docs/, '')
    .replace(/[^/]+/g, (name) => name.replace(numberPrefix, ''))}/`;

/** The path of an exercise's page, relative to the base URL. */
export const exercisePath = (id: ExerciseId): string => `/exercises/${id}/`;

/** The anchor of an exercise's card in its lesson, without the `#`. */
export const exerciseAnchor = (id: ExerciseId): string => `exercise-${id.split('/')[1]}`;

/** The ID of the place in a lesson right after an exercise's card. */
export const afterExerciseAnchor = (id: ExerciseId): string => `after-${exerciseAnchor(id)}`;

/** The ID of a live diagram. A link to it turns on “Run with my solution”. */
export const solutionDiagramAnchor = (name: string): string => `run-${name}`;

/** The full course's closing page, relative to the base URL. */
export const courseFinishPath = '/finish/';
