import {
  exercisePath as exerciseFromBase,
  lessonPath as lessonFromBase,
} from '../../src/features/course/catalogue.ts';

/** Paths relative to the site's address. */
export const lessonPath = (lesson: string) => lessonFromBase(lesson).slice(1);
export const exercisePath = (id: string) => exerciseFromBase(id).slice(1);
