import { parseFrontMatter, lessonFiles } from '../grading/cli/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import {
  lessonPath,
  type CourseHours,
  type LessonSummary,
} from '../features/course/catalogue-types-and-paths.ts';
import { coreModuleMinutesByItem, minutesOfExercise, minutesOfLesson } from './reading-time.ts';

/** Maps the file of each lesson and bug hunt to its estimated minutes, including its exercises. */
export const minutesByLessonFile = (): ReadonlyMap<string, number> =>
  new Map(
    lessonFiles(repoRoot)
      .filter((file) => file.split('/').length === 4)
      .map((file) => [file, minutesWithExercises(file)]),
  );

/** The durations that the site shows. The total is the sum of the rounded chapters, so that the syllabus adds up. */
export function readCourseHours(minutes = minutesByLessonFile()): CourseHours {
  const byChapter = new Map<string, number>();
  for (const [file, each] of minutes) {
    const chapter = lessonPath(file).split('/')[1]!;
    byChapter.set(chapter, (byChapter.get(chapter) ?? 0) + each);
  }
  const chapters = Object.fromEntries([...byChapter].map(([id, each]) => [id, Math.round(each / 60)]));
  return { chapters, course: sum(chapters), core: Math.round(sum(coreModuleMinutesByItem()) / 60) };
}

/** Every lesson of the course, in order. */
export const readLessonSummaries = (minutes = minutesByLessonFile()): readonly LessonSummary[] =>
  [...minutes].flatMap(([file, minutes]) => {
    const { title, term } = parseFrontMatter(readText(`${repoRoot}/${file}`));
    return term === undefined ? [] : [{ path: lessonPath(file), title, minutes }];
  });

const sum = (values: Readonly<Record<string, number>>) =>
  Object.values(values).reduce((all, each) => all + each, 0);

const minutesWithExercises = (file: string): number =>
  [...readText(`${repoRoot}/${file}`).matchAll(/^<Exercise\s+id="([^"]+)"/gm)].reduce(
    (all, [, id]) => all + minutesOfExercise(id!),
    minutesOfLesson(file),
  );
