import settings from '#settings';
import type { CorePart } from '../../catalogue/parse-settings.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';

/** The core module, in the order of the course. Its overview comes before these, and its review and results after. */
export const coreParts: readonly CorePart[] = settings.corePath;

const lessons = coreParts.flatMap((part) => part.lessons);

/** As `chapter/lesson`, in the order of the path. */
export const coreLessons: readonly string[] = lessons.map(({ id }) => id);
export const coreExercises: readonly ExerciseId[] = lessons.flatMap(({ exercises }) => exercises);

/** Each core exercise is in exactly one subject. A subject's position is that of its last lesson. */
export const coreSubjects: readonly { readonly title: string; readonly exercises: readonly ExerciseId[] }[] =
  [...new Set(lessons.map(({ subject }) => subject).reverse())]
    .reverse()
    .map((title) => ({
      title,
      exercises: lessons.filter(({ subject }) => subject === title).flatMap(({ exercises }) => exercises),
    }))
    .filter(({ exercises }) => exercises.length > 0);
